-- Functions that queues and topics invoke. Both tables are management data, belong to the provider AWS, and raise
-- change_counter. Never edit this file: see V1__baseline.sql.

-- Only declared functions have a row. Any other name is invoked at the server's default endpoint, if there is one.
CREATE TABLE remote_function (
    account            text    NOT NULL,
    region             text    NOT NULL,
    name               text    NOT NULL COLLATE "C",
    endpoint           text,                        -- null uses the server's default endpoint
    concurrency        integer,                     -- null if none was declared
    timeout_ms         bigint,                      -- null if none was declared
    allow_empty_answer boolean NOT NULL,
    attached           boolean NOT NULL,            -- true if it is a test's handler, which ends with the test
    PRIMARY KEY (account, region, name)
);

-- A mapping has its queue and its function by name: it outlives the queue, and the function needs no row.
CREATE TABLE event_source_mapping (
    id                    uuid        PRIMARY KEY,
    account               text        NOT NULL,
    region                text        NOT NULL,
    queue_name            text        NOT NULL COLLATE "C",
    function_name         text        NOT NULL COLLATE "C",
    enabled               boolean     NOT NULL,
    batch_size            integer     NOT NULL,
    window_ms             bigint      NOT NULL,
    reports_item_failures boolean     NOT NULL,
    filters               text[]      NOT NULL,     -- patterns in JSON; none selects every message
    maximum_concurrency   integer,                  -- null if only the function's limit applies
    attributes            jsonb       NOT NULL,     -- values that only the API interprets
    tags                  jsonb       NOT NULL,
    attached              boolean     NOT NULL,     -- as in remote_function
    modified_at           timestamptz NOT NULL,
    UNIQUE (account, region, queue_name, function_name)
);

-- The rows of both tables that are not attached.
ALTER TABLE snapshot
    ADD COLUMN functions jsonb NOT NULL DEFAULT '[]',
    ADD COLUMN mappings  jsonb NOT NULL DEFAULT '[]';

-- The part of a push's failures in which its function was reached and failed. These are retried by rules of their own.
ALTER TABLE push ADD COLUMN processing_failures integer NOT NULL DEFAULT 0;
