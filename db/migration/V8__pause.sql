-- A paused consumer group delivers nothing until the given time, by its account's clock. 0 means no pause, and the
-- largest bigint "until it is resumed". A queue's pause covers its consumer groups, but not their dead-letter groups.
-- Null means 0. Reading a default locks its table, so a start's schema check would wait for any lock on queue.
ALTER TABLE queue ADD COLUMN paused_until bigint;
ALTER TABLE consumer_group ADD COLUMN paused_until bigint NOT NULL DEFAULT 0;

-- The later of both times. Claims read it, so a pause also holds on a server that has not heard of it.
ALTER TABLE active_consumer_group ADD COLUMN paused_until bigint NOT NULL DEFAULT 0;

-- A deleted OCI resource is stored as its queue in JSON, which now lists the pauses.
UPDATE deleted_resource SET last_state = '{"pauses":[],' || substr(last_state, 2);

-- Who asked for a task, and for which messages. The server that ends the task writes this to the audit log.
ALTER TABLE move_task ADD COLUMN origin text NOT NULL DEFAULT 'user=-';
ALTER TABLE bulk_task ADD COLUMN origin text NOT NULL DEFAULT 'user=-';

-- There is no row for schema_compatibility: an older server would deliver a paused queue's messages.
