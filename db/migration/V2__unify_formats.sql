-- Brings both schemas that call themselves V1 to one state. Format 2 is V1__baseline.sql. Format 1 is that script
-- without OCI's FIFO queues, and has another checksum, which the class Format1 replaces.
--
-- There is no row for schema_compatibility: a format 1 server would treat an OCI FIFO queue as a standard one.

-- Rewriting this one-row table changes the database's identity (see DatabaseFence). Running servers then check the
-- schema version before their next transaction, instead of within five seconds.
ALTER TABLE cluster ALTER last_server_number TYPE integer USING last_server_number + 0;

-- In format 1, the window was always five minutes.
ALTER TABLE queue ADD COLUMN IF NOT EXISTS deduplication_ms bigint NOT NULL DEFAULT 300000;
ALTER TABLE queue ALTER deduplication_ms DROP DEFAULT;

-- The work request of an OCI deletion holds the queue's last state as JSON, in which the settings precede all tags.
-- It is edited as text, because jsonb cannot hold a tag with a zero character.
UPDATE work_request
SET attributes = attributes || jsonb_build_object('lastState',
        regexp_replace(attributes ->> 'lastState', '"bucketing":', '"deduplicationWindow":"PT5M","bucketing":'))
WHERE split_part(attributes ->> 'lastState', '"bucketing":', 1) NOT LIKE '%"deduplicationWindow":%';

-- A key that is limited to some queues sees only their work requests, so each gets its queue's display name. A queue's
-- OCID and those of its consumer groups begin with the same 30 characters.
UPDATE work_request
SET attributes = attributes || jsonb_build_object('queueName', named.display_name)
FROM (
    SELECT DISTINCT ON (account, prefix) * FROM (
        SELECT account, left(name, 30) AS prefix, attributes ->> 'displayName' AS display_name,
               'infinity'::timestamptz AS named_at
        FROM queue WHERE provider = 'OCI'
        UNION ALL
        SELECT account, left(split_part(attributes ->> 'resource', '.', 5), 30),
               substring(attributes ->> 'lastState' FROM E'"displayName":("(?:[^"\\\\]|\\\\[^u])*")')::jsonb #>> '{}',
               accepted_at
        FROM work_request WHERE attributes ? 'lastState'
    ) AS names ORDER BY account, prefix, named_at DESC
) AS named
WHERE named.account = work_request.account AND named.display_name IS NOT NULL
  AND named.prefix = left(split_part(work_request.attributes ->> 'resource', '.', 5), 30);

-- Only the new index reads a message table, with one row for each message group.
DO $$
BEGIN
    IF NOT EXISTS (SELECT FROM pg_attribute WHERE attrelid = 'fifo_message_group'::regclass
                                              AND attname = 'first_timeout_at') THEN
        ALTER TABLE fifo_message_group ADD COLUMN first_timeout_at bigint;
        DROP INDEX fifo_message_group_seen;
        CREATE INDEX fifo_message_group_seen
            ON fifo_message_group (consumer_group_id, least(ready_at, first_timeout_at), first_sequence)
            WHERE ready_at < 9000000000000000000 AND last_sequence >= first_sequence;
    END IF;
END
$$;

-- Format 1 stored whatever else an SNS subscription's redrive policy had besides its target. It had no effect.
DO $$
DECLARE
    stored record;
BEGIN
    -- jsonb cannot hold a zero character or a lone surrogate, and no target has one
    FOR stored IN SELECT id,
                         regexp_replace(attributes ->> 'RedrivePolicy', E'\\\\u(0000|d[89a-f])', E'\\\\u0020', 'gi') AS policy
                  FROM subscription WHERE attributes ? 'RedrivePolicy' LOOP
        BEGIN
            UPDATE subscription
            SET attributes = attributes || jsonb_build_object('RedrivePolicy',
                    '{"deadLetterTargetArn":' || (stored.policy::jsonb -> 'deadLetterTargetArn')::text || '}')
            WHERE id = stored.id AND stored.policy::jsonb - 'deadLetterTargetArn' <> '{}';
        EXCEPTION WHEN data_exception THEN
            NULL; -- a number that is too large for jsonb. The policy still moves dead letters
        END;
    END LOOP;
END
$$;

-- The view of V1__baseline.sql, which explains it. Replacing it keeps the grants and the views that users have added.
SET LOCAL client_min_messages = error;

CREATE OR REPLACE VIEW message AS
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
       CASE WHEN position(decode('00', 'hex') IN body) = 0 THEN convert_from(body, 'UTF8')
            ELSE encode(body, 'escape') END AS body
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

RESET client_min_messages;
