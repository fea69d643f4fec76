-- Polyqueue's schema, in four parts:
--
--   1. Management data: queues, topics, functions, tasks and accounts. These tables change rarely.
--   2. State that all servers share.
--   3. Messages. Sends, receives, deletions and publishes read and write only these tables.
--   4. A view of the messages, for database administrators.
--
-- Start with the tables queue, consumer_group and delivery. On Citus, R__distribute.sql shards the tables in part 3.
--
-- Times of type bigint are epoch milliseconds. Queue and message times come from the account's clock, which a test can
-- move. A "provider" column names the cloud that a row belongs to; SQS, SNS and Lambda share the provider AWS.
--
-- Once this file has been released, don't edit it, not even a comment: Flyway rejects a database whose migration had a
-- different checksum. Add a new migration instead.

------------------------------------------------------------------------------------------------------------------------
-- 1. Management data
------------------------------------------------------------------------------------------------------------------------

CREATE SEQUENCE queue_number;
CREATE SEQUENCE consumer_group_number AS integer;
CREATE SEQUENCE topic_number;
CREATE SEQUENCE subscription_number;

-- The queues of all three providers.
CREATE TABLE queue (
    id                    bigint      PRIMARY KEY,
    provider              text        NOT NULL CHECK (provider IN ('AWS', 'OCI', 'ALIBABA')),
    account               text        NOT NULL,
    region                text        NOT NULL,
    name                  text        NOT NULL COLLATE "C",
    kind                  text        NOT NULL CHECK (kind IN ('STANDARD', 'FIFO')),
    delay_ms              bigint      NOT NULL,
    visibility_timeout_ms bigint      NOT NULL,
    retention_ms          bigint      NOT NULL,
    receive_wait_ms       bigint      NOT NULL,
    maximum_message_size  integer     NOT NULL,     -- in bytes
    dead_letter_queue     text,                     -- a queue name in the same provider, account and region
    max_receive_count     integer,
    deduplication_scope   text        NOT NULL CHECK (deduplication_scope IN ('QUEUE', 'MESSAGE_GROUP')),
    deduplication_ms      bigint      NOT NULL,     -- how long a FIFO queue remembers a deduplication ID
    bucketing             text        NOT NULL CHECK (bucketing IN ('RECEIVE_STATE', 'PRIORITY', 'CHANNEL')),
    attributes            jsonb       NOT NULL,     -- values that only the API interprets
    tags                  jsonb       NOT NULL,
    created_at            timestamptz NOT NULL,
    modified_at           timestamptz NOT NULL,
    version               bigint      NOT NULL,     -- grows with every change
    UNIQUE (provider, account, region, name)
);
CREATE INDEX queue_account ON queue (account);

-- Each consumer group gets its own delivery of a message. Every queue has a group named 'primary', and only OCI lets
-- users add more. A dead-letter group holds another group's dead letters, and gets no new messages.
CREATE TABLE consumer_group (
    consumer_group_id integer     PRIMARY KEY,      -- the key of its deliveries; a purge assigns a new one
    queue_id          bigint      NOT NULL REFERENCES queue (id) ON DELETE CASCADE,
    name              text        NOT NULL COLLATE "C",
    dead_letters_of   text        COLLATE "C",      -- in a dead-letter group, the name of its source group
    enabled           boolean     NOT NULL,
    filter            text,                         -- null selects every message
    max_receive_count integer,                      -- null uses the queue's value
    attributes        jsonb       NOT NULL,         -- values that only the API interprets
    tags              jsonb       NOT NULL,
    created_at        timestamptz NOT NULL,
    modified_at       timestamptz NOT NULL,
    UNIQUE (queue_id, name)
);

-- Consumer groups that were purged or deleted. A background job deletes their deliveries in small steps.
CREATE TABLE discarded_consumer_group (
    consumer_group_id integer PRIMARY KEY,
    queue_id          bigint  NOT NULL,
    since             bigint  NOT NULL
) WITH (vacuum_truncate = off);                     -- see "A full disk" below

-- A live consumer group must never reuse a discarded ID, or that job would delete its messages. This could happen if
-- the sequence was set back.
CREATE FUNCTION reject_discarded_consumer_group_id() RETURNS trigger LANGUAGE plpgsql AS $$
BEGIN
    IF EXISTS (SELECT FROM discarded_consumer_group WHERE consumer_group_id = NEW.consumer_group_id) THEN
        RAISE integrity_constraint_violation USING
            MESSAGE = format('consumer group ID %s has been used before', NEW.consumer_group_id),
            HINT = 'The sequence consumer_group_number was set back. Restart a Polyqueue server, which raises it.';
    END IF;
    RETURN NEW;
END
$$;

CREATE TRIGGER consumer_group_id_is_new BEFORE INSERT OR UPDATE OF consumer_group_id ON consumer_group
    FOR EACH ROW EXECUTE FUNCTION reject_discarded_consumer_group_id();

-- SNS and MNS topics.
CREATE TABLE topic (
    id                   bigint      PRIMARY KEY,
    provider             text        NOT NULL CHECK (provider IN ('AWS', 'OCI', 'ALIBABA')),
    account              text        NOT NULL,
    region               text        NOT NULL,
    name                 text        NOT NULL COLLATE "C",
    maximum_message_size integer     NOT NULL,      -- in bytes
    retention_ms         bigint      NOT NULL,
    attributes           jsonb       NOT NULL,      -- values that only the API interprets
    created_at           timestamptz NOT NULL,
    modified_at          timestamptz NOT NULL,
    tags                 jsonb       NOT NULL DEFAULT '{}',
    deduplication_scope  text        CHECK (deduplication_scope IN ('TOPIC', 'MESSAGE_GROUP')), -- null unless FIFO
    UNIQUE (provider, account, region, name)
);

-- The subscribed queue and the dead-letter queue have the topic's provider. A null account or region means the topic's.
CREATE TABLE subscription (
    id                  bigint      PRIMARY KEY,
    topic_id            bigint      NOT NULL REFERENCES topic (id) ON DELETE CASCADE,
    name                text        NOT NULL COLLATE "C",
    endpoint            text        NOT NULL,       -- as the subscriber gave it
    queue               text,                       -- the queue name, if the endpoint is a queue
    format              text        NOT NULL,
    retry               text        NOT NULL,
    tag                 text,                       -- null selects every message
    created_at          timestamptz NOT NULL,
    modified_at         timestamptz NOT NULL,
    dead_letter_queue   text,                       -- the name of the queue for undeliverable messages
    attributes          jsonb       NOT NULL DEFAULT '{}', -- values that only the API interprets
    queue_account       text,
    queue_region        text,
    dead_letter_account text,
    dead_letter_region  text,
    expires_at          timestamptz,                -- null if it never expires
    UNIQUE (topic_id, name)
);
CREATE INDEX subscription_expiry ON subscription (expires_at) WHERE expires_at IS NOT NULL;

-- Declared Lambda functions. Any other function is invoked at the server's default endpoint, if there is one.
CREATE TABLE remote_function (
    account             text    NOT NULL,
    region              text    NOT NULL,
    name                text    NOT NULL COLLATE "C",
    endpoint            text,                       -- null for the default endpoint; empty if it waits for a handler
    concurrency         integer,                    -- null for the default
    timeout_ms          bigint,                     -- null for the default
    allow_empty_answer  boolean NOT NULL,
    attached            boolean NOT NULL,           -- true if it exists only for a test's handler
    handler_id          uuid    UNIQUE,             -- a test's handler that replaces the function until the next reset
    handler_endpoint    text,
    handler_concurrency integer,                    -- null for the default
    PRIMARY KEY (account, region, name)
);

-- Functions from CreateFunction. They appear in listings and validate new mappings, but don't affect invocations.
CREATE TABLE created_function (
    account    text NOT NULL,
    region     text NOT NULL,
    name       text NOT NULL COLLATE "C",
    timeout_ms bigint,                              -- null if none was given
    PRIMARY KEY (account, region, name)
);

-- Lambda triggers. A mapping refers to its queue and function by name, because it outlives the queue, and the function
-- needs no row.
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
    filters               text[]      NOT NULL,     -- JSON patterns; an empty list selects every message
    maximum_concurrency   integer,                  -- null if only the function's limit applies
    attributes            jsonb       NOT NULL,     -- values that only the API interprets
    tags                  jsonb       NOT NULL,
    attached              boolean     NOT NULL,     -- as in remote_function
    modified_at           timestamptz NOT NULL,
    UNIQUE (account, region, queue_name, function_name)
);

-- Tasks that move messages out of a dead-letter queue. They survive a restart. A task skips messages that have no
-- destination, and stores its position in the passed_* columns so that later steps do not read them again.
CREATE TABLE move_task (
    id                   text        PRIMARY KEY,
    queue_id             bigint      NOT NULL,      -- the source queue
    provider             text        NOT NULL,
    account              text        NOT NULL,
    region               text        NOT NULL,
    source               text        NOT NULL,
    destination          text,                      -- null returns each message to the queue that it came from
    per_second           integer,
    status               text        NOT NULL
        CHECK (status IN ('RUNNING', 'CANCELLING', 'CANCELLED', 'COMPLETED', 'FAILED')),
    failure              text,
    started_at           timestamptz NOT NULL,
    moved                bigint      NOT NULL,
    to_move              bigint      NOT NULL,
    passed_message_group text        NOT NULL DEFAULT '',
    passed_visible_at    bigint      NOT NULL DEFAULT 0,
    passed_id            bigint      NOT NULL DEFAULT 0 -- in a FIFO queue, the sequence number
);
CREATE UNIQUE INDEX move_task_active ON move_task (queue_id) WHERE status IN ('RUNNING', 'CANCELLING');
CREATE INDEX move_task_latest ON move_task (queue_id, started_at DESC);

-- The console's tasks that first select many messages and then delete, release or redrive them. They survive a restart.
CREATE TABLE bulk_task (
    id             text        PRIMARY KEY,
    queue_id       bigint      NOT NULL REFERENCES queue (id) ON DELETE CASCADE,
    provider       text        NOT NULL,
    account        text        NOT NULL,
    region         text        NOT NULL,
    queue_name     text        NOT NULL,
    consumer_group text        NOT NULL,
    action         text        NOT NULL CHECK (action IN ('DELETE', 'RELEASE', 'REDRIVE')),
    per_second     integer,
    status         text        NOT NULL
        CHECK (status IN ('SELECTING', 'SELECTED', 'RUNNING', 'CANCELLED', 'COMPLETED', 'FAILED')),
    created_at     timestamptz NOT NULL,            -- by the server's clock, not the account's
    progressed_at  timestamptz NOT NULL,            -- the time of the latest step, by the same clock
    selected       bigint      NOT NULL DEFAULT 0,  -- the number of selected messages
    done           bigint      NOT NULL DEFAULT 0,
    changed        bigint      NOT NULL DEFAULT 0,  -- skipped because they changed after they were selected
    without_source bigint      NOT NULL DEFAULT 0   -- skipped because they have no queue to return to
);
CREATE INDEX bulk_task_latest ON bulk_task (queue_id, created_at DESC);
CREATE INDEX bulk_task_running ON bulk_task (created_at) WHERE status = 'RUNNING';

-- The positions of the messages that a bulk task has selected. Each row holds many, in parallel arrays.
CREATE TABLE bulk_message (
    task_id        text   NOT NULL REFERENCES bulk_task (id) ON DELETE CASCADE,
    before         bigint NOT NULL,                 -- the number of messages in the task's earlier rows
    buckets        int4[] NOT NULL,
    visible_at     int8[] NOT NULL,
    ids            int8[] NOT NULL,
    sequences      int8[] NOT NULL,
    message_groups text[] NOT NULL,
    PRIMARY KEY (task_id, before)
);

-- OCI's records of asynchronous operations. A work request outlives its queue.
CREATE TABLE work_request (
    id          text        PRIMARY KEY,
    provider    text        NOT NULL,
    account     text        NOT NULL,
    operation   text        NOT NULL,
    owner       text        NOT NULL,               -- the compartment, for filtering listings
    attributes  jsonb       NOT NULL,
    retry_scope text,
    retry_token text,
    fingerprint text,                               -- identifies the request that used the retry token
    accepted_at timestamptz NOT NULL,
    finished_at timestamptz NOT NULL                -- may be in the future
);
CREATE UNIQUE INDEX work_request_retry ON work_request (provider, retry_scope, retry_token);
CREATE INDEX work_request_accepted ON work_request (provider, accepted_at);

-- Account-wide settings, such as the MNS logging bucket.
CREATE TABLE account_attributes (
    provider   text  NOT NULL,
    account    text  NOT NULL,
    region     text  NOT NULL,
    attributes jsonb NOT NULL,
    PRIMARY KEY (provider, account, region)
);

-- Accounts that a test has created, or has declared queues in.
CREATE TABLE test_account (
    account            text    PRIMARY KEY,         -- 12 digits, or 'default' for every API's default account
    queues             text    NOT NULL,            -- the texts of its queue files, as a JSON array
    template_resources text    NOT NULL DEFAULT '[]', -- if it has templates, their logical IDs and environments
    temporary          boolean NOT NULL,            -- whether the account is deleted when nobody uses it
    used_at            bigint  NOT NULL             -- in real time
);

-- Clocks that a test has moved or frozen. The account's message times follow them, so they must survive a restart.
CREATE TABLE account_clock (
    account   text   PRIMARY KEY,
    lead_ms   bigint NOT NULL,                      -- how far the clock is ahead of real time
    frozen_at bigint                                -- the time that a frozen clock shows; null if it runs
);

------------------------------------------------------------------------------------------------------------------------
-- 2. State that all servers share
------------------------------------------------------------------------------------------------------------------------

-- Which servers may use this schema. A server refuses a schema that is newer than its own last migration, unless each
-- later migration has a row here that admits it.
CREATE TABLE schema_compatibility (
    version                   text PRIMARY KEY,     -- of a migration
    oldest_compatible_version text NOT NULL         -- servers whose last migration is this one or later may use it
);
INSERT INTO schema_compatibility (version, oldest_compatible_version) VALUES ('1', '1');

-- A single row. Each server takes the next number when it starts, and again after PostgreSQL has restarted. The number
-- keeps the server's message IDs unique.
CREATE TABLE cluster (
    id                 integer PRIMARY KEY CHECK (id = 1),
    last_server_number integer NOT NULL,
    receipt_secret     bytea   NOT NULL             -- authenticates receipt handles
);

-- Secrets that are generated once and then used by all servers, such as the key that signs pushes.
CREATE TABLE cluster_secret (
    name    text  PRIMARY KEY,
    content bytea NOT NULL
);

-- Every change to a queue, topic, declared function or mapping increments one of these rows, and servers watch their
-- sum. A change takes any unlocked row, so a server that freezes before its commit does not block other changes.
CREATE TABLE change_counter (
    id      integer PRIMARY KEY,
    changes bigint  NOT NULL
) WITH (fillfactor = 30, autovacuum_vacuum_threshold = 500);
INSERT INTO change_counter (id, changes) SELECT id, 0 FROM generate_series(1, 32) AS id;

-- When the database's clock is set back, messages must not stay hidden until the old time comes again. So the servers
-- keep their time and run slower until that clock has caught up. This row stores their lead, so that all servers agree
-- on it. While messages flow it is renewed every few seconds: a database time before "since" reveals a step back.
CREATE TABLE clock_lead (
    id     integer PRIMARY KEY CHECK (id = 1),
    since  bigint  NOT NULL,                        -- by the database's clock
    millis bigint  NOT NULL                         -- the lead at that time; it shrinks from then on
) WITH (fillfactor = 10);
INSERT INTO clock_lead (id, since, millis) VALUES (1, 0, 0);

------------------------------------------------------------------------------------------------------------------------
-- 3. Messages
--
-- Every row has a queue_id or a topic_id, so Citus can keep a whole queue or topic on one node. It requires that
-- column in the primary key. It comes last where statements search by the consumer group's ID.
--
-- These tables are written on every request, so their storage parameters matter. The fillfactor leaves room for updates
-- within a page, which need no new index entries. Autovacuum runs early and without pauses, because a claim has to skip
-- the dead rows. Bodies are stored uncompressed (EXTERNAL), because compressing takes longer than writing.
------------------------------------------------------------------------------------------------------------------------

-- The consumer groups that currently accept messages. Statements on messages check and lock these rows instead of those
-- in queue and consumer_group, which Citus keeps on another node. They change in the same transaction as the queue.
CREATE TABLE active_consumer_group (
    queue_id          bigint  NOT NULL,
    queue_version     bigint  NOT NULL,
    consumer_group_id integer NOT NULL,
    PRIMARY KEY (queue_id, consumer_group_id)
) WITH (fillfactor = 70);

-- Messages in standard queues: one row for each message and consumer group. The primary key is the order of
-- delivery. A claim reads it in that order, and hides a message by moving its visible_at into the future, so the cost
-- does not depend on the backlog.
--
-- A consumer group's messages are divided into buckets, which claims read separately. queue.bucketing says how:
--
--   RECEIVE_STATE (SQS)   0: never received; -1: received before; -2 and -3: the same, with a message group
--   PRIORITY (MNS)        the priority, from 1 to 16
--   CHANNEL (OCI)         a hash of the channel's name; 0 for a message without a channel
CREATE TABLE delivery (
    visible_at         bigint  NOT NULL,
    id                 bigint  NOT NULL,            -- the message ID, which increases over time
    sent_at            bigint  NOT NULL,
    first_received_at  bigint,
    consumer_group_id  integer NOT NULL,
    bucket             integer NOT NULL DEFAULT 0,
    receive_count      integer NOT NULL DEFAULT 0,
    previous_receives  integer NOT NULL DEFAULT 0,  -- in a dead letter, the part of receive_count from its source queue
    source             text,                        -- in a dead letter, the name of its source queue
    channel            text    COLLATE "C",
    attributes         bytea,
    body               bytea,                       -- null if the message is in payload
    message_group_hash bigint,                      -- only for SQS messages with a message group (fair queues)
    queue_id           bigint  NOT NULL,
    PRIMARY KEY (consumer_group_id, bucket, visible_at, id, queue_id) INCLUDE (receive_count)
) WITH (fillfactor = 90, autovacuum_vacuum_scale_factor = 0.02, autovacuum_vacuum_threshold = 2000,
        autovacuum_vacuum_cost_delay = 0, autovacuum_analyze_scale_factor = 0.5);
ALTER TABLE delivery ALTER body SET STORAGE EXTERNAL;

-- Fair queues: within each minute, a claim can skip all messages of a noisy message group at once. The first column is
-- an expression so that PostgreSQL cannot choose the primary key instead, which would read the whole backlog.
CREATE INDEX delivery_message_group
    ON delivery ((consumer_group_id + 0), bucket, (visible_at / 60000), message_group_hash, visible_at, id)
    WHERE message_group_hash IS NOT NULL;

-- OCI and MNS: finds the messages whose last visibility timeout has ended, however many others are ahead of them. SQS
-- does not pay for this index, because its received messages have a negative bucket and no channel.
CREATE INDEX delivery_received ON delivery (consumer_group_id, receive_count, visible_at)
    WHERE receive_count > 0 AND (bucket >= 0 OR channel IS NOT NULL);

-- OCI: a released message returns to its original position, which claims have already passed. This index tells them how
-- far to go back. The expression has the same purpose as in delivery_message_group.
CREATE INDEX delivery_released ON delivery ((consumer_group_id + 0), bucket, visible_at)
    WHERE receive_count > 0 AND visible_at <= sent_at;

-- OCI: tells whether a row of payload is still needed. Messages with a single recipient do not pay for this index.
CREATE INDEX delivery_shared ON delivery (id, queue_id) WHERE body IS NULL;

-- A receipt contains the primary key of its delivery. If the delivery has moved since, this table has its current key.
CREATE TABLE moved_delivery (
    id                bigint  NOT NULL,
    visible_at        bigint  NOT NULL,
    consumer_group_id integer NOT NULL,
    bucket            integer NOT NULL,
    queue_id          bigint  NOT NULL,
    PRIMARY KEY (consumer_group_id, id, queue_id)
) WITH (fillfactor = 70, autovacuum_vacuum_scale_factor = 0.05, autovacuum_vacuum_cost_delay = 0,
        vacuum_truncate = off);                     -- see "A full disk" below

-- The content of messages that went to two or more consumer groups, stored once.
CREATE TABLE payload (
    queue_id   bigint NOT NULL,
    id         bigint NOT NULL,
    attributes bytea,
    body       bytea  NOT NULL,
    PRIMARY KEY (queue_id, id)
) WITH (autovacuum_vacuum_scale_factor = 0.05, autovacuum_vacuum_cost_delay = 0);
ALTER TABLE payload ALTER body SET STORAGE EXTERNAL;

-- Messages in FIFO queues, ordered within their message groups, which OCI calls channels. The other columns are as in
-- delivery.
CREATE TABLE fifo_delivery (
    sequence          bigint  NOT NULL,
    visible_at        bigint  NOT NULL,
    id                bigint  NOT NULL,
    sent_at           bigint  NOT NULL,
    first_received_at bigint,
    consumer_group_id integer NOT NULL,
    receive_count     integer NOT NULL DEFAULT 0,
    previous_receives integer NOT NULL DEFAULT 0,
    message_group     text    NOT NULL COLLATE "C",
    source            text,
    attributes        bytea,
    body              bytea   NOT NULL,
    queue_id          bigint  NOT NULL,
    PRIMARY KEY (consumer_group_id, message_group, sequence, queue_id)
) WITH (fillfactor = 80, autovacuum_vacuum_scale_factor = 0.02, autovacuum_vacuum_threshold = 2000,
        autovacuum_vacuum_cost_delay = 0, autovacuum_analyze_scale_factor = 0.5);
ALTER TABLE fifo_delivery ALTER body SET STORAGE EXTERNAL;

-- One row for each message group, which a transaction locks before it changes the group's messages. The version is part
-- of the key, so that the current row is found quickly even while an old snapshot, such as a backup's, keeps all
-- earlier row versions alive. A ready_at of 9000000000000000000 or more is not a time, but marks the group as empty.
--
-- In OCI, a group is not ready while any of its messages is in flight. Those lie between the two sequence numbers.
CREATE TABLE fifo_message_group (
    version           bigint  NOT NULL,             -- grows with every change
    ready_at          bigint  NOT NULL,             -- when the group's first message is visible
    first_sequence    bigint  NOT NULL,             -- no message of the group has a lower sequence number
    last_sequence     bigint  NOT NULL DEFAULT 0,   -- the highest that a receive has seen; no send goes below it
    first_timeout_at  bigint,                       -- OCI: the earliest visible_at of its received messages, if any
    consumer_group_id integer NOT NULL,
    message_group     text    NOT NULL COLLATE "C",
    queue_id          bigint  NOT NULL,
    PRIMARY KEY (consumer_group_id, message_group, version, queue_id)
) WITH (fillfactor = 60, autovacuum_vacuum_threshold = 500, autovacuum_vacuum_scale_factor = 0.05,
        autovacuum_vacuum_cost_delay = 0);
-- Both are partial so that PostgreSQL cannot use them to find a group by its name, which would read the whole queue.
CREATE INDEX fifo_message_group_ready ON fifo_message_group (consumer_group_id, ready_at, first_sequence)
    WHERE ready_at < 9000000000000000000;
CREATE INDEX fifo_message_group_empty ON fifo_message_group (consumer_group_id, ready_at)
    WHERE ready_at >= 9000000000000000000;

-- OCI and MNS: finds the groups that may have a dead letter, because a receive has seen their first message.
CREATE INDEX fifo_message_group_seen
    ON fifo_message_group (consumer_group_id, least(ready_at, first_timeout_at), first_sequence)
    WHERE ready_at < 9000000000000000000 AND last_sequence >= first_sequence;

-- The deduplication IDs that FIFO queues have accepted recently. They outlive their messages, but not a purge.
CREATE TABLE fifo_deduplication (
    expires_at        bigint  NOT NULL,
    id                bigint  NOT NULL,
    sequence          bigint  NOT NULL,
    consumer_group_id integer NOT NULL,
    scope             text    NOT NULL COLLATE "C", -- the message group, or empty for the whole queue
    deduplication     text    NOT NULL COLLATE "C",
    queue_id          bigint  NOT NULL,
    PRIMARY KEY (consumer_group_id, scope, deduplication, queue_id)
) WITH (fillfactor = 90, autovacuum_vacuum_scale_factor = 0.05, autovacuum_vacuum_cost_delay = 0);
CREATE INDEX fifo_deduplication_expiry ON fifo_deduplication (expires_at);

-- The results of recent FIFO receives that had an attempt ID, so that any server can repeat them.
CREATE TABLE receive_attempt (
    expires_at        bigint  NOT NULL,
    consumer_group_id integer NOT NULL,
    attempt_id        text    NOT NULL COLLATE "C",
    receipts          bytea   NOT NULL,             -- in the order of the response
    queue_id          bigint  NOT NULL,
    PRIMARY KEY (consumer_group_id, attempt_id, queue_id)
);
CREATE INDEX receive_attempt_expiry ON receive_attempt (expires_at);

-- Published messages that still have to be pushed to at least one subscription.
CREATE TABLE publication (
    topic_id     bigint  NOT NULL,
    id           bigint  NOT NULL,
    published_at bigint  NOT NULL,
    expires_at   bigint  NOT NULL,
    tag          text,
    origin       text    NOT NULL,                  -- the server's URL as the publisher called it
    attributes   bytea,
    body         bytea   NOT NULL,
    confirmation boolean NOT NULL DEFAULT false,    -- true for the server's own message about a subscription
    PRIMARY KEY (topic_id, id)
) WITH (autovacuum_vacuum_scale_factor = 0.02, autovacuum_vacuum_threshold = 2000, autovacuum_vacuum_cost_delay = 0);
ALTER TABLE publication ALTER body SET STORAGE EXTERNAL;

-- One row for each publication and each subscription that has not received it yet.
CREATE TABLE push (
    topic_id            bigint  NOT NULL,
    publication_id      bigint  NOT NULL,
    subscription_id     bigint  NOT NULL,
    due_at              bigint  NOT NULL,           -- the next attempt; during an attempt, the end of its lease
    failures            integer NOT NULL DEFAULT 0,
    processing_failures integer NOT NULL DEFAULT 0, -- failures that reached a function, which have their own retries
    PRIMARY KEY (topic_id, publication_id, subscription_id)
) WITH (fillfactor = 90, autovacuum_vacuum_scale_factor = 0.02, autovacuum_vacuum_threshold = 2000,
        autovacuum_vacuum_cost_delay = 0);
CREATE INDEX push_due ON push (topic_id, subscription_id, due_at, publication_id);

-- One row for each FIFO topic with a recent publish. A publish locks the row to get its place in the order.
CREATE TABLE topic_sequence (
    topic_id      bigint PRIMARY KEY,
    last_sequence bigint NOT NULL
) WITH (fillfactor = 30, autovacuum_vacuum_threshold = 500, autovacuum_vacuum_cost_delay = 0);

-- The deduplication IDs that FIFO topics have accepted recently, with the answer that a duplicate gets.
CREATE TABLE topic_deduplication (
    topic_id       bigint NOT NULL,
    expires_at     bigint NOT NULL,
    publication_id bigint NOT NULL,
    sequence       bigint NOT NULL,
    scope          text   NOT NULL COLLATE "C",     -- the message group, or empty for the whole topic
    deduplication  text   NOT NULL COLLATE "C",
    PRIMARY KEY (deduplication, scope, topic_id)
) WITH (fillfactor = 90, autovacuum_vacuum_scale_factor = 0.05, autovacuum_vacuum_cost_delay = 0);
-- Partial so that PostgreSQL cannot use it to find an ID, which would read all of the topic's IDs.
CREATE INDEX topic_deduplication_expiry ON topic_deduplication (topic_id, expires_at) WHERE expires_at > 0;

-- A full disk: users must still be able to receive messages, and to purge queues to free space. These operations write
-- to two tables that are often empty, and the first row of an empty table needs a new page. So both tables get a page
-- now, and vacuum_truncate = off keeps it.
INSERT INTO moved_delivery (queue_id, consumer_group_id, id, bucket, visible_at) VALUES (0, 0, 0, 0, 0);
DELETE FROM moved_delivery WHERE consumer_group_id = 0;
INSERT INTO discarded_consumer_group (consumer_group_id, queue_id, since) VALUES (0, 0, 0);
DELETE FROM discarded_consumer_group WHERE consumer_group_id = 0;

-- Filler rows for the planner, which belong to no queue. PostgreSQL relies on row counts from vacuum and ANALYZE,
-- and queues are often empty when it counts. For an empty table it would scan the whole index for each deletion,
-- including the entries of all messages that were deleted since the last vacuum.
INSERT INTO delivery (queue_id, consumer_group_id, bucket, visible_at, id, sent_at)
SELECT 0, 0, 0, 0, number, 0 FROM generate_series(1, 100) AS number;
INSERT INTO moved_delivery (queue_id, consumer_group_id, id, bucket, visible_at)
SELECT 0, 0, number, 0, 0 FROM generate_series(1, 100) AS number;
INSERT INTO fifo_delivery (queue_id, consumer_group_id, message_group, sequence, visible_at, id, sent_at, body)
SELECT 0, 0, '', number, 0, number, 0, '' FROM generate_series(1, 100) AS number;
INSERT INTO fifo_message_group (queue_id, consumer_group_id, message_group, version, ready_at, first_sequence)
SELECT 0, 0, number, number, 0, 0 FROM generate_series(1, 100) AS number;
ANALYZE delivery, moved_delivery, fifo_delivery, fifo_message_group;

------------------------------------------------------------------------------------------------------------------------
-- 4. A view of the messages
--
-- The server does not use this read-only view. To drop or retype a column that it reads, a later migration must drop
-- the view and create it again.
------------------------------------------------------------------------------------------------------------------------

-- Citus warns that it keeps the view on the coordinator, which is where it belongs.
SET LOCAL client_min_messages = error;

CREATE VIEW message AS
-- OCI's names are OCID fragments, so the view shows display names. A dead-letter group is named after its source.
WITH recipient AS MATERIALIZED (
    SELECT queue.id AS queue_id, own.consumer_group_id, queue.provider, queue.account, queue.region, queue.retention_ms,
           coalesce(queue.attributes ->> 'displayName', queue.name) AS queue,
           CASE WHEN named.name = 'primary' THEN named.name
                ELSE coalesce(named.attributes ->> 'displayName', named.name) END AS group_name,
           own.dead_letters_of IS NOT NULL AS dead_letters
    FROM queue
    JOIN consumer_group AS own ON own.queue_id = queue.id
    JOIN consumer_group AS named ON named.queue_id = queue.id AND named.name = coalesce(own.dead_letters_of, own.name)
)
SELECT provider,
       account,
       region,
       queue,
       queue_id,
       CASE WHEN dead_letters THEN group_name || '-dlq' ELSE group_name END AS consumer_group,
       id,
       CASE WHEN to_timestamp((sent_at + retention_ms)::float8 / 1000) <= statement_timestamp() THEN 'expired'
            WHEN to_timestamp(visible_at::float8 / 1000) <= statement_timestamp() THEN 'visible'
            WHEN receive_count > 0 THEN 'in_flight'
            ELSE 'delayed' END AS state,
       to_timestamp(sent_at::float8 / 1000) AS sent_at,
       to_timestamp(visible_at::float8 / 1000) AS visible_at,
       to_timestamp(first_received_at::float8 / 1000) AS first_received_at,
       to_timestamp((sent_at + retention_ms)::float8 / 1000) AS expires_at,
       receive_count,
       CASE WHEN dead_letters THEN group_name ELSE source END AS dead_letter_source,
       message_group,
       sequence,
       channel,
       octet_length(body) AS body_bytes,
       -- Text cannot hold a zero byte, and one such body would fail the whole query.
       CASE WHEN position(decode('00', 'hex') IN body) = 0 THEN convert_from(body, 'UTF8')
            ELSE encode(body, 'escape') END AS body
-- Filler and purged rows have no recipient. Each branch has its own joins, so that Citus runs them on the
-- workers instead of copying all messages to the coordinator.
FROM (
    SELECT provider, account, region, queue, retention_ms, group_name, dead_letters,
           delivery.queue_id, delivery.id, sent_at, visible_at, first_received_at, receive_count, source,
           NULL::text COLLATE "C" AS message_group, NULL::bigint AS sequence, channel,
           coalesce(delivery.body, payload.body) AS body
    FROM delivery
    JOIN recipient ON recipient.queue_id = delivery.queue_id AND recipient.consumer_group_id = delivery.consumer_group_id
    LEFT JOIN payload ON payload.queue_id = delivery.queue_id AND payload.id = delivery.id
    UNION ALL
    SELECT provider, account, region, queue, retention_ms, group_name, dead_letters,
           fifo.queue_id, id, sent_at, visible_at, first_received_at, receive_count, source,
           message_group, sequence, CASE WHEN provider = 'OCI' THEN message_group END, body
    FROM fifo_delivery AS fifo
    JOIN recipient ON recipient.queue_id = fifo.queue_id AND recipient.consumer_group_id = fifo.consumer_group_id
) AS stored;

COMMENT ON VIEW message IS
    'The messages in standard and FIFO queues: one row for each message and consumer group. Read-only. Reading does not receive a message.';
COMMENT ON COLUMN message.provider IS 'AWS (SQS), OCI or ALIBABA (MNS).';
COMMENT ON COLUMN message.account IS 'The account that owns the queue.';
COMMENT ON COLUMN message.region IS 'The queue''s region.';
COMMENT ON COLUMN message.queue IS 'The queue''s name. In OCI, its display name, which need not be unique.';
COMMENT ON COLUMN message.queue_id IS 'The queue''s row in the table queue. On Citus, a condition on it selects one shard.';
COMMENT ON COLUMN message.consumer_group IS
    '"primary", or the display name of an OCI consumer group. OCI''s dead letters have the suffix "-dlq".';
COMMENT ON COLUMN message.id IS 'The internal message ID, which is the same in all consumer groups. Clients see an ID derived from it.';
COMMENT ON COLUMN message.state IS
    'visible, in_flight, delayed, or expired (past its retention period, but not deleted yet), by the database''s clock.';
COMMENT ON COLUMN message.sent_at IS 'When the retention period began: usually when the message was sent.';
COMMENT ON COLUMN message.visible_at IS 'When the delay or the visibility timeout ends, or ended.';
COMMENT ON COLUMN message.first_received_at IS 'When the message was first received; null if it never was.';
COMMENT ON COLUMN message.expires_at IS 'When the retention period ends.';
COMMENT ON COLUMN message.receive_count IS
    'How often the message was received. In SQS and OCI, a dead letter keeps its earlier receives.';
COMMENT ON COLUMN message.dead_letter_source IS
    'For a dead letter, the queue that it came from, or in OCI the consumer group. Otherwise null.';
COMMENT ON COLUMN message.message_group IS 'The message group in a FIFO queue; otherwise null.';
COMMENT ON COLUMN message.sequence IS 'The order within the message group in a FIFO queue; otherwise null.';
COMMENT ON COLUMN message.channel IS 'The OCI channel, if the message has one.';
COMMENT ON COLUMN message.body_bytes IS 'The body''s size in bytes. Does not read the body.';
COMMENT ON COLUMN message.body IS
    'The body as the client sent it; some MNS SDKs send Base64. In bytea''s escape format if it contains a zero byte.';

RESET client_min_messages;
