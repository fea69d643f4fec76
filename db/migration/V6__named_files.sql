-- A record belongs to its file's name, wherever the file lies. Files without a name are still found by their path.
ALTER TABLE applied_file ADD name text UNIQUE;

-- The servers that have started and not stopped. A roll call finds out which of them still run.
CREATE TABLE running_server (
    id        uuid   PRIMARY KEY,
    files     text   NOT NULL,                      -- the versions of its queue files, separated by spaces
    asked     bigint NOT NULL DEFAULT 0,            -- the number of the latest roll call
    answered  bigint NOT NULL DEFAULT 0,            -- the latest that it has answered, with current caches
    joined_at bigint NOT NULL                       -- in real time
);

-- Older servers are not admitted: one that restarted would remove the subscriptions that a later file has added.
