-- The functions that CreateFunction was called for. A row has no effect on invocations, so it does not raise change_counter.
-- Never edit this file: see V1__baseline.sql.
CREATE TABLE created_function (
    account    text NOT NULL,
    region     text NOT NULL,
    name       text NOT NULL COLLATE "C",
    timeout_ms bigint,                              -- null if none was given
    PRIMARY KEY (account, region, name)
);

ALTER TABLE snapshot ADD COLUMN created_functions jsonb NOT NULL DEFAULT '[]';
