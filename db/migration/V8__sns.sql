-- Null for a standard topic. Else the topic is FIFO, and this says where a deduplication ID is unique.
ALTER TABLE topic ADD COLUMN deduplication_scope text CHECK (deduplication_scope IN ('TOPIC', 'MESSAGE_GROUP'));

-- The accounts and regions are those of the subscribed queue and the dead-letter queue. Null: that of the topic.
ALTER TABLE subscription
    ADD COLUMN attributes          jsonb NOT NULL DEFAULT '{}', -- what only the API understands
    ADD COLUMN queue_account       text,
    ADD COLUMN queue_region        text,
    ADD COLUMN dead_letter_account text,
    ADD COLUMN dead_letter_region  text,
    ADD COLUMN expires_at          timestamptz;                 -- by the clock of the account; null: never
CREATE INDEX subscription_expiry ON subscription (expires_at) WHERE expires_at IS NOT NULL;

-- True for a message to one subscriber about its subscription, which nobody has published.
ALTER TABLE publication ADD COLUMN confirmation boolean NOT NULL DEFAULT false;

-- One row for each FIFO topic that was published to lately. A publish locks it, and so gets its place in the order.
CREATE TABLE topic_sequence (
    topic_id      bigint PRIMARY KEY,
    last_sequence bigint NOT NULL
) WITH (fillfactor = 30, autovacuum_vacuum_threshold = 500, autovacuum_vacuum_cost_delay = 0);

-- Deduplication IDs that FIFO topics have accepted in the last minutes, with the answer that a duplicate gets.
CREATE TABLE topic_deduplication (
    topic_id       bigint NOT NULL,
    expires_at     bigint NOT NULL,
    publication_id bigint NOT NULL,
    sequence       bigint NOT NULL,
    scope          text   NOT NULL COLLATE "C",     -- the message group, or empty for the whole topic
    deduplication  text   NOT NULL COLLATE "C",
    PRIMARY KEY (deduplication, scope, topic_id)
) WITH (fillfactor = 90, autovacuum_vacuum_scale_factor = 0.05, autovacuum_vacuum_cost_delay = 0);
-- Partial, so that PostgreSQL cannot use it to find an ID, which would read all those of the topic.
CREATE INDEX topic_deduplication_expiry ON topic_deduplication (topic_id, expires_at) WHERE expires_at > 0;
