-- An erasure removes a search's matches from all queues, with one task for each consumer group and archive.
CREATE TABLE erasure (
    id            text   PRIMARY KEY,
    owner         text   NOT NULL,                  -- identifies the only user who can see and start it
    status        text   NOT NULL CHECK (status IN ('COUNTING', 'READY', 'RUNNING', 'COMPLETED', 'FAILED')),
    progressed_at bigint NOT NULL,                  -- by the service's clock
    details       text   NOT NULL                   -- its tasks, preview and result in JSON, without message content
);

-- Marks a DELETE or DELETE_ARCHIVED as part of an erasure. An older server runs it as a plain delete, which may skip or
-- archive a message. The erasure finds those when it checks its work.
ALTER TABLE bulk_task ADD COLUMN erases boolean NOT NULL DEFAULT false;

INSERT INTO schema_compatibility VALUES ('17', '14');
