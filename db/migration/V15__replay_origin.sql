-- A message and its replays are one message.

-- True if an operator has removed a later replay that this archive did not get, such as a dead letter.
ALTER TABLE archived_message ADD COLUMN replay_removed boolean;

-- These find all rows of an origin.
--
-- The bytes are the stored name of the system attribute "polyqueue:replayOf", which holds a replay's origin (see
-- PackedAttributes). Other messages do not pay for these indexes. The first column is an expression so that PostgreSQL
-- cannot choose the primary key instead, which would read the whole archive. Nor may one condition imply the other.
CREATE INDEX archived_message_replayed ON archived_message ((archive_id + 0), id)
    WHERE greatest(replays, position(decode('00000012706f6c7971756575653a7265706c61794f66', 'hex') IN attributes)) > 0;

CREATE INDEX archived_message_origin ON archived_message (
    (archive_id + 0),
    split_part(encode(substring(attributes
        FROM position(decode('00000012706f6c7971756575653a7265706c61794f66', 'hex') IN attributes) + 26 FOR 20),
        'escape'), ' ', 1))
    WHERE position(decode('00000012706f6c7971756575653a7265706c61794f66', 'hex') IN attributes) > 0;

-- Replays now get a record when they become dead letters, too.
ALTER TABLE replay_record
    ADD COLUMN origin_sequence bigint,              -- the origin's sequence number; null in earlier records
    ADD COLUMN bucket integer;                      -- null if it is that of the archived message

-- FIFO queues: finds the last replay in a message group.
CREATE INDEX replay_record_group ON replay_record ((consumer_group_id + 0), message_group, replay_key)
    WHERE message_group IS NOT NULL;

INSERT INTO schema_compatibility VALUES ('15', '14');
