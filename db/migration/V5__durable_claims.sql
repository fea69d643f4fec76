-- Claims are on disk before the response, so none can be lost.
DROP TABLE lost_claims;

-- Every change of a queue or topic raises one of these rows, and servers watch their sum. A change takes any row that is free, so a
-- server that freezes before its commit holds up no change of another queue.
CREATE TABLE change_counter (
    id      integer PRIMARY KEY,
    changes bigint  NOT NULL
) WITH (fillfactor = 30, autovacuum_vacuum_threshold = 500);
INSERT INTO change_counter (id, changes) SELECT id, 0 FROM generate_series(1, 32) AS id;
ALTER TABLE cluster DROP COLUMN change_number;

-- The highest sequence number that a receive has seen in the message group. It outlives the message, so that a server whose clock is a
-- little behind gives the next message no lower number.
ALTER TABLE fifo_group ADD COLUMN last_sequence bigint NOT NULL DEFAULT 0;
