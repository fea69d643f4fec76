-- Queues, topics and what else is managed rather than sent, and what all nodes share.

CREATE SEQUENCE queue_number;
CREATE SEQUENCE consumer_group_number AS integer;
CREATE SEQUENCE topic_number;
CREATE SEQUENCE subscription_number;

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
    maximum_message_size  integer     NOT NULL,
    dead_letter_queue     text,
    max_receive_count     integer,
    deduplication_scope   text        NOT NULL CHECK (deduplication_scope IN ('QUEUE', 'MESSAGE_GROUP')),
    bucketing             text        NOT NULL CHECK (bucketing IN ('NONE', 'PRIORITY', 'CHANNEL')),
    attributes            jsonb       NOT NULL,     -- what only the API understands
    tags                  jsonb       NOT NULL,
    created_at            timestamptz NOT NULL,
    modified_at           timestamptz NOT NULL,
    version               bigint      NOT NULL,
    UNIQUE (provider, account, region, name)
);
CREATE INDEX queue_account ON queue (account);

-- Every queue has a consumer group named 'primary'. A dead-letter group is a consumer group like any other, except that nothing is sent to it.
CREATE TABLE consumer_group (
    consumer_group_id integer     PRIMARY KEY,      -- where its deliveries are now; a purge gives it a new one
    queue_id          bigint      NOT NULL REFERENCES queue (id) ON DELETE CASCADE,
    name              text        NOT NULL COLLATE "C",
    dead_letters_of   text        COLLATE "C",      -- the name of the consumer group whose dead-letter group this is
    enabled           boolean     NOT NULL,
    filter            text,
    max_receive_count integer,                      -- null: the queue's
    attributes        jsonb       NOT NULL,
    tags              jsonb       NOT NULL,
    created_at        timestamptz NOT NULL,
    modified_at       timestamptz NOT NULL,
    UNIQUE (queue_id, name)
);

CREATE TABLE topic (
    id                   bigint      PRIMARY KEY,
    provider             text        NOT NULL CHECK (provider IN ('AWS', 'OCI', 'ALIBABA')),
    account              text        NOT NULL,
    region               text        NOT NULL,
    name                 text        NOT NULL COLLATE "C",
    maximum_message_size integer     NOT NULL,
    retention_ms         bigint      NOT NULL,
    attributes           jsonb       NOT NULL,      -- what only the API understands
    created_at           timestamptz NOT NULL,
    modified_at          timestamptz NOT NULL,
    UNIQUE (provider, account, region, name)
);

CREATE TABLE subscription (
    id          bigint      PRIMARY KEY,
    topic_id    bigint      NOT NULL REFERENCES topic (id) ON DELETE CASCADE,
    name        text        NOT NULL COLLATE "C",
    endpoint    text        NOT NULL,               -- as the subscriber gave it
    queue       text,                               -- name of the queue that the endpoint is
    format      text        NOT NULL,
    retry       text        NOT NULL,
    tag         text,                               -- null: every message
    created_at  timestamptz NOT NULL,
    modified_at timestamptz NOT NULL,
    UNIQUE (topic_id, name)
);

-- Tasks that move messages out of a dead-letter queue. They go on after a restart. A task leaves behind what has nowhere to
-- go, and remembers how far it has come in the key of the deliveries, so that no step looks at all of them again.
CREATE TABLE move_task (
    id                   text        PRIMARY KEY,
    queue_id             bigint      NOT NULL,      -- the queue that messages are moved out of
    provider             text        NOT NULL,
    account              text        NOT NULL,
    region               text        NOT NULL,
    source               text        NOT NULL,
    destination          text,                      -- null: back to where each message came from
    per_second           integer,
    status               text        NOT NULL CHECK (status IN ('RUNNING', 'CANCELLING', 'CANCELLED', 'COMPLETED', 'FAILED')),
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

-- What an API was asked to do and reports on later. It outlives the queue that it was about.
CREATE TABLE work_request (
    id          text        PRIMARY KEY,
    provider    text        NOT NULL,
    account     text        NOT NULL,
    operation   text        NOT NULL,
    owner       text        NOT NULL,               -- what listings are narrowed by: the compartment
    attributes  jsonb       NOT NULL,
    retry_scope text,
    retry_token text,
    fingerprint text,                               -- of the request that the token came with
    accepted_at timestamptz NOT NULL,
    finished_at timestamptz NOT NULL                -- may lie ahead
);
CREATE UNIQUE INDEX work_request_retry ON work_request (provider, retry_scope, retry_token);
CREATE INDEX work_request_accepted ON work_request (provider, accepted_at);

-- What an account says about itself and not about any of its queues, such as where MNS is to put its logs.
CREATE TABLE account_attributes (
    provider   text  NOT NULL,
    account    text  NOT NULL,
    region     text  NOT NULL,
    attributes jsonb NOT NULL,
    PRIMARY KEY (provider, account, region)
);

-- What an account had at some time, to be restored later. The copies of its messages are where all messages are, but in consumer
-- groups that belong to no queue.
CREATE TABLE snapshot (
    account  text   NOT NULL,
    name     text   NOT NULL COLLATE "C",
    taken_at bigint NOT NULL,                       -- by the clock of the account
    used_at  bigint NOT NULL,                       -- when the account was used last, in real time
    queues   jsonb  NOT NULL,                       -- rows of queue; "consumer_groups" has those of consumer_group, with the new IDs
    topics   jsonb  NOT NULL,                       -- rows of topic; "subscriptions" has those of subscription
    messages bigint NOT NULL,
    PRIMARY KEY (account, name)
);

-- One row that all nodes share.
CREATE TABLE cluster (
    id             integer     PRIMARY KEY CHECK (id = 1),
    next_node      integer     NOT NULL,            -- given to the next node that starts
    server_started timestamptz,                     -- of the PostgreSQL server. A promoted standby may lack the last nodes
                                                    -- that joined, so node numbers leave a gap after each of its starts
    receipt_secret bytea       NOT NULL             -- authenticates receipt handles
);

-- What is made once and then is the same on all nodes and after every restart, such as the key that signs pushes.
CREATE TABLE cluster_secret (
    name    text  PRIMARY KEY,
    content bytea NOT NULL
);

-- Every change of a queue or topic raises one of these rows, and servers watch their sum. A change takes any row that is free, so a
-- server that freezes before its commit holds up no change of another queue.
CREATE TABLE change_counter (
    id      integer PRIMARY KEY,
    changes bigint  NOT NULL
) WITH (fillfactor = 30, autovacuum_vacuum_threshold = 500);
INSERT INTO change_counter (id, changes) SELECT id, 0 FROM generate_series(1, 32) AS id;

-- When the database's clock is set back, messages must not vanish until the old time comes again. So nodes keep their time
-- and run slower until that clock has caught up. This row says by how much they are ahead of it, for all nodes to agree and
-- for those that start later. While messages come and go it is renewed every few seconds: a node that finds the database's
-- clock before "since" knows that it was set back.
CREATE TABLE clock_lead (
    id     integer PRIMARY KEY CHECK (id = 1),
    since  bigint  NOT NULL,                        -- time of the database's clock
    millis bigint  NOT NULL                         -- the lead at that time; it shrinks from then on
) WITH (fillfactor = 10);
INSERT INTO clock_lead (id, since, millis) VALUES (1, 0, 0);

-- What is to be done with many messages, which are selected first. It goes on after a restart.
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
    status         text        NOT NULL CHECK (status IN ('SELECTING', 'SELECTED', 'RUNNING', 'CANCELLED', 'COMPLETED', 'FAILED')),
    created_at     timestamptz NOT NULL,            -- by the clock of the service, like the next one
    progressed_at  timestamptz NOT NULL,            -- when something has happened last
    selected       bigint      NOT NULL DEFAULT 0,  -- the number of messages, of which so many:
    done           bigint      NOT NULL DEFAULT 0,
    changed        bigint      NOT NULL DEFAULT 0,  -- are no longer where they were, and were left alone
    without_source bigint      NOT NULL DEFAULT 0   -- have no queue to return to
);
CREATE INDEX bulk_task_latest ON bulk_task (queue_id, created_at DESC);
CREATE INDEX bulk_task_running ON bulk_task (created_at) WHERE status = 'RUNNING';

-- Where the selected messages were, many in each row.
CREATE TABLE bulk_message (
    task_id        text   NOT NULL REFERENCES bulk_task (id) ON DELETE CASCADE,
    before         bigint NOT NULL,                 -- how many are in the rows before
    buckets        int4[] NOT NULL,
    visible_at     int8[] NOT NULL,
    ids            int8[] NOT NULL,
    sequences      int8[] NOT NULL,
    message_groups text[] NOT NULL,
    PRIMARY KEY (task_id, before)
);

-- The messages of queues and topics. Every request for messages reads and writes only these tables.
--
-- They are written as often as the server is asked, so their storage parameters matter: fillfactor leaves room for updates
-- within the page, which then need no new index entries, and vacuum runs soon and without pauses, because a claim has to
-- step over what it has not removed yet.

-- One row for each message and consumer group. The primary key is the order in which messages are received: a claim reads it
-- from the start, and to receive or to hide a message is to move its row. So all of them cost the same whatever the backlog.
CREATE TABLE delivery (
    visible_at        bigint  NOT NULL,             -- epoch milliseconds, as all times of messages
    id                bigint  NOT NULL,             -- grows with the time of sending
    sent_at           bigint  NOT NULL,
    first_received_at bigint,
    consumer_group_id integer NOT NULL,
    bucket            integer NOT NULL DEFAULT 0,   -- the priority, or the number of the channel; -1: received before
    receive_count     integer NOT NULL DEFAULT 0,
    previous_receives integer NOT NULL DEFAULT 0,   -- how many of them were in the queue that it was dead-lettered from
    source            text,                         -- the queue that it was dead-lettered from
    channel           text    COLLATE "C",
    attributes        bytea,
    body              bytea,                        -- null: the message is in payload
    PRIMARY KEY (consumer_group_id, bucket, visible_at, id) INCLUDE (receive_count)
) WITH (fillfactor = 90, autovacuum_vacuum_scale_factor = 0.02, autovacuum_vacuum_threshold = 2000,
        autovacuum_vacuum_cost_delay = 0, autovacuum_analyze_scale_factor = 0.5);
ALTER TABLE delivery ALTER body SET STORAGE EXTERNAL; -- compressing costs more time than writing

-- Where the deliveries are now whose older receipts name another key.
CREATE TABLE moved_delivery (
    id                bigint  NOT NULL,
    visible_at        bigint  NOT NULL,
    consumer_group_id integer NOT NULL,
    bucket            integer NOT NULL,
    PRIMARY KEY (consumer_group_id, id)
) WITH (fillfactor = 70, autovacuum_vacuum_scale_factor = 0.05, autovacuum_vacuum_cost_delay = 0);

-- Messages that went to two or more consumer groups, stored once.
CREATE TABLE payload (
    queue_id   bigint NOT NULL,
    id         bigint NOT NULL,
    attributes bytea,
    body       bytea  NOT NULL,
    PRIMARY KEY (queue_id, id)
) WITH (autovacuum_vacuum_scale_factor = 0.05, autovacuum_vacuum_cost_delay = 0);
ALTER TABLE payload ALTER body SET STORAGE EXTERNAL;

-- The messages of FIFO queues, in the order of their message groups.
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
    PRIMARY KEY (consumer_group_id, message_group, sequence)
) WITH (fillfactor = 80, autovacuum_vacuum_scale_factor = 0.02, autovacuum_vacuum_threshold = 2000,
        autovacuum_vacuum_cost_delay = 0, autovacuum_analyze_scale_factor = 0.5);
ALTER TABLE fifo_delivery ALTER body SET STORAGE EXTERNAL;

-- One row for each message group, which is locked by whoever changes its messages. The version is part of the key, so that
-- the newest one is found quickly although an old snapshot, such as that of a backup, keeps all others alive.
CREATE TABLE fifo_message_group (
    version           bigint  NOT NULL,             -- grows with every change
    ready_at          bigint  NOT NULL,             -- when the first message is visible; 9000000000000000000 and more: empty
    first_sequence    bigint  NOT NULL,             -- no message before it
    last_sequence     bigint  NOT NULL DEFAULT 0,   -- the highest that a receive has seen; no later message gets a lower one
    consumer_group_id integer NOT NULL,
    message_group     text    NOT NULL COLLATE "C",
    PRIMARY KEY (consumer_group_id, message_group, version)
) WITH (fillfactor = 60, autovacuum_vacuum_threshold = 500, autovacuum_vacuum_scale_factor = 0.05,
        autovacuum_vacuum_cost_delay = 0);
-- Both are partial so that PostgreSQL cannot use them to find a message group by its name, which would read the whole queue.
CREATE INDEX fifo_message_group_ready ON fifo_message_group (consumer_group_id, ready_at, first_sequence) WHERE ready_at < 9000000000000000000;
CREATE INDEX fifo_message_group_empty ON fifo_message_group (consumer_group_id, ready_at) WHERE ready_at >= 9000000000000000000;

-- Deduplication IDs of the last minutes. They outlive their messages, but not a purge.
CREATE TABLE fifo_deduplication (
    expires_at        bigint  NOT NULL,
    id                bigint  NOT NULL,
    sequence          bigint  NOT NULL,
    consumer_group_id integer NOT NULL,
    scope             text    NOT NULL COLLATE "C", -- the message group, or empty for the whole queue
    deduplication     text    NOT NULL COLLATE "C",
    PRIMARY KEY (consumer_group_id, scope, deduplication)
) WITH (fillfactor = 90, autovacuum_vacuum_scale_factor = 0.05, autovacuum_vacuum_cost_delay = 0);
CREATE INDEX fifo_deduplication_expiry ON fifo_deduplication (expires_at);

-- What receives from FIFO queues got that can be repeated with the same attempt ID, on any node.
CREATE TABLE receive_attempt (
    expires_at        bigint  NOT NULL,
    consumer_group_id integer NOT NULL,
    attempt_id        text    NOT NULL COLLATE "C",
    receipts          bytea   NOT NULL,             -- in the order of the response
    PRIMARY KEY (consumer_group_id, attempt_id)
);
CREATE INDEX receive_attempt_expiry ON receive_attempt (expires_at);

-- Consumer groups that were purged or deleted, whose deliveries are removed in small steps.
CREATE TABLE discarded_consumer_group (
    consumer_group_id integer PRIMARY KEY,
    queue_id          bigint  NOT NULL,
    since             bigint  NOT NULL
);

-- Messages published to a topic that some subscription has not got yet.
CREATE TABLE publication (
    topic_id     bigint NOT NULL,
    id           bigint NOT NULL,
    published_at bigint NOT NULL,
    expires_at   bigint NOT NULL,
    tag          text,
    origin       text   NOT NULL,                   -- URL of the service as the publisher knows it
    attributes   bytea,
    body         bytea  NOT NULL,
    PRIMARY KEY (topic_id, id)
) WITH (autovacuum_vacuum_scale_factor = 0.02, autovacuum_vacuum_threshold = 2000, autovacuum_vacuum_cost_delay = 0);
ALTER TABLE publication ALTER body SET STORAGE EXTERNAL;
CREATE INDEX publication_expiry ON publication (expires_at);

-- One row for each subscription that has not got a publication yet.
CREATE TABLE push (
    topic_id        bigint  NOT NULL,
    publication_id  bigint  NOT NULL,
    subscription_id bigint  NOT NULL,
    due_at          bigint  NOT NULL,               -- or the end of the lease of the node that is trying it
    failures        integer NOT NULL DEFAULT 0,
    PRIMARY KEY (topic_id, publication_id, subscription_id)
) WITH (fillfactor = 90, autovacuum_vacuum_scale_factor = 0.02, autovacuum_vacuum_threshold = 2000,
        autovacuum_vacuum_cost_delay = 0);
CREATE INDEX push_due ON push (topic_id, subscription_id, due_at, publication_id);

-- When the disk is full, messages can still be received, and queues be purged to free it. Both write to tables that are
-- often empty, and the first row of an empty table needs new disk space. So these tables always keep their first page.
ALTER TABLE moved_delivery SET (vacuum_truncate = off);
INSERT INTO moved_delivery (consumer_group_id, id, bucket, visible_at) VALUES (0, 0, 0, 0);
DELETE FROM moved_delivery WHERE consumer_group_id = 0;
ALTER TABLE discarded_consumer_group SET (vacuum_truncate = off);
INSERT INTO discarded_consumer_group (consumer_group_id, queue_id, since) VALUES (0, 0, 0);
DELETE FROM discarded_consumer_group WHERE consumer_group_id = 0;

-- Rows that belong to no queue. PostgreSQL plans statements by the number of rows that vacuum and ANALYZE have counted. Queues are
-- often empty then, and for an empty table PostgreSQL would read the whole index for each deletion, including the entries of all
-- messages that were deleted since the last vacuum.
INSERT INTO delivery (consumer_group_id, bucket, visible_at, id, sent_at) SELECT 0, 0, 0, number, 0 FROM generate_series(1, 100) AS number;
INSERT INTO moved_delivery (consumer_group_id, id, bucket, visible_at) SELECT 0, number, 0, 0 FROM generate_series(1, 100) AS number;
INSERT INTO fifo_delivery (consumer_group_id, message_group, sequence, visible_at, id, sent_at, body)
SELECT 0, '', number, 0, number, 0, '' FROM generate_series(1, 100) AS number;
ANALYZE delivery, moved_delivery, fifo_delivery;
