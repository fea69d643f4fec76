-- A message's first and latest attempts, in the format of PackedAttempts. Null until it is received. Neither table is
-- rewritten. Older servers are not admitted: their receives would go unrecorded, and causes would then be wrong.
ALTER TABLE delivery ADD COLUMN attempts bytea;
ALTER TABLE fifo_delivery ADD COLUMN attempts bytea;

-- Why the latest attempt failed, for the dead letter of a push that expires before its next one.
ALTER TABLE push ADD COLUMN last_error text;

-- Where recent dead letters went, so that a late delete or extension finds them by its receipt.
CREATE TABLE dead_letter_address (
    id                       bigint  NOT NULL,             -- in a FIFO queue, the sequence number
    expires_at               bigint  NOT NULL,             -- in real time
    queue_id                 bigint  NOT NULL,
    target_queue_id          bigint  NOT NULL,
    target_id                bigint  NOT NULL,
    target_visible_at        bigint  NOT NULL,
    consumer_group_id        integer NOT NULL,
    target_consumer_group_id integer NOT NULL,
    target_bucket            integer NOT NULL,
    message_group            text    NOT NULL COLLATE "C", -- empty in a standard queue
    target_message_group     text    NOT NULL,
    PRIMARY KEY (consumer_group_id, message_group, id, queue_id)
) WITH (autovacuum_vacuum_scale_factor = 0.05, autovacuum_vacuum_cost_delay = 0, vacuum_truncate = off);
CREATE INDEX dead_letter_address_expiry ON dead_letter_address (expires_at);

-- A receive can write here, so the table gets its first page before the disk can be full (see V1__baseline.sql).
INSERT INTO dead_letter_address VALUES (0, 0, 0, 0, 0, 0, 0, 0, 0, '', '');
DELETE FROM dead_letter_address;
