-- Archives: the messages that a consumer group has finished. Older servers would delete messages without archiving
-- them, and lose an archive in a purge, so they are not admitted.

-- How long the queue keeps finished messages: 0 for not at all, and null for the server's default.
ALTER TABLE queue ADD archive_ms bigint;

-- An archive is identified by its consumer group's first ID, so it outlives a purge. Null until the first purge.
ALTER TABLE consumer_group ADD archive_id integer;

-- A deleted OCI resource is stored as its queue in JSON, whose groups now have that ID. No tag has an unquoted value.
UPDATE deleted_resource
SET last_state = regexp_replace(last_state, '("primary": ?(true|false))', '\1,"archiveId":0', 'g');

ALTER TABLE bulk_task DROP CONSTRAINT bulk_task_action_check,
    ADD CONSTRAINT bulk_task_action_check
        CHECK (action IN ('DELETE', 'RELEASE', 'REDRIVE', 'DELETE_ARCHIVED', 'REPLAY'));

-- The finished messages of standard and FIFO queues, in the order in which they finished. Each has its own copy of the
-- content, so that deleting it leaves nothing behind. Columns without a comment are as in delivery and fifo_delivery.
CREATE TABLE archived_message (
    finished_at       bigint  NOT NULL,
    id                bigint  NOT NULL,
    sent_at           bigint  NOT NULL,
    sequence          bigint  NOT NULL,             -- 0 in a standard queue
    queue_id          bigint  NOT NULL,
    first_received_at bigint,
    archive_id        integer NOT NULL,
    bucket            integer NOT NULL,             -- the one that it was sent to
    receive_count     integer NOT NULL,
    replays           integer NOT NULL,             -- how often it was replayed
    bytes             integer NOT NULL,             -- what it counts toward the size limit
    outcome           text    NOT NULL,             -- DELETED, EXPIRED or REMOVED
    message_group     text,
    channel           text,
    source            text,
    attempts          bytea,
    attributes        bytea,
    body              bytea   NOT NULL,
    PRIMARY KEY (archive_id, finished_at, id, queue_id)
) WITH (autovacuum_vacuum_scale_factor = 0.05);
ALTER TABLE archived_message ALTER body SET STORAGE EXTERNAL;

-- An archive's size is the sum of its entries here. Each change adds an entry, so that no deletion waits for a shared
-- counter, and a background job merges them.
CREATE TABLE archive_usage (
    queue_id      bigint  NOT NULL,
    entry         bigint  NOT NULL,                 -- a random number
    messages      bigint  NOT NULL,
    bytes         bigint  NOT NULL,
    period_ms     bigint  NOT NULL,                 -- still applies to the messages after the archive is turned off
    evicted_until bigint  NOT NULL,                 -- the last finished_at that was deleted to make room, or 0
    dropped_from  bigint  NOT NULL,                 -- when the first and the last message finished that a full disk
    dropped_until bigint  NOT NULL,                 -- kept out of the archive, or 0
    archive_id    integer NOT NULL,
    PRIMARY KEY (queue_id, archive_id, entry)
) WITH (autovacuum_vacuum_threshold = 2000, autovacuum_vacuum_scale_factor = 0.05, autovacuum_vacuum_cost_delay = 0,
        vacuum_truncate = off);

-- Reserves a page, so that archived messages can be deleted on a full disk.
INSERT INTO archive_usage VALUES (0, 0, 0, 0, 0, 0, 0, 0, 0);
DELETE FROM archive_usage WHERE queue_id = 0;

-- The latest replay of a message, or of any of its replays. It outlives the archived rows, which leave one by one.
CREATE TABLE latest_replay (
    queue_id          bigint  NOT NULL,
    origin_id         bigint  NOT NULL,             -- the ID of the message that was sent first
    replay_key        bigint  NOT NULL,             -- the replay's ID, or in a FIFO queue its sequence number
    sent_at           bigint  NOT NULL,
    recorded_at       bigint  NOT NULL,             -- by the service's clock
    consumer_group_id integer NOT NULL,
    PRIMARY KEY (consumer_group_id, origin_id, queue_id)
);
CREATE INDEX latest_replay_age ON latest_replay (recorded_at);
