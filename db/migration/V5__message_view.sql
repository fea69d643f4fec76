-- A read-only view of messages for database administrators. The server does not use it.
-- Never edit this file: see V1__baseline.sql.
--
-- A later migration can add columns to the tables freely. To drop a column that the view reads, or to change its type,
-- it must drop the view and create it again.

-- Citus warns that it keeps the view on the coordinator, which is where it belongs.
SET LOCAL client_min_messages = error;

CREATE VIEW message AS
-- OCI's names are parts of OCIDs, so its display names are shown instead. A dead-letter group is named after its source.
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
       -- A single body that text cannot hold would fail the whole query.
       CASE WHEN getdatabaseencoding() = 'UTF8' AND position(decode('00', 'hex') IN body) = 0 THEN convert_from(body, 'UTF8')
            ELSE encode(body, 'escape') END AS body
-- Filler, snapshot and purged rows have no recipient. Each branch has its own joins, so that Citus runs them on the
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
           message_group, sequence, NULL::text COLLATE "C", body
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
    'The body as the client sent it; some MNS SDKs send Base64. In bytea''s escape format if it contains a zero byte, or if the database is not UTF-8.';

RESET client_min_messages;
