SET statement_timeout = 0;
SET lock_timeout = 0;
SET idle_in_transaction_session_timeout = 0;
SET client_encoding = 'UTF8';
SET standard_conforming_strings = on;
SELECT pg_catalog.set_config('search_path', '', false);
SET check_function_bodies = false;
SET xmloption = content;
SET client_min_messages = warning;
SET row_security = off;
CREATE FUNCTION public.count_definition_size() RETURNS trigger
    LANGUAGE plpgsql
    AS $$
DECLARE
    row_bytes bigint := TG_ARGV[0];
    growth    bigint;
BEGIN
    IF TG_OP = 'INSERT' THEN
        growth := (SELECT sum(row_bytes + definition_bytes(to_jsonb(added))) FROM added);
    ELSIF TG_OP = 'DELETE' THEN
        growth := -(SELECT sum(row_bytes + definition_bytes(to_jsonb(removed))) FROM removed);
    ELSE
        growth := definition_bytes(to_jsonb(NEW)) - definition_bytes(to_jsonb(OLD));
    END IF;
    IF growth <> 0 THEN
        UPDATE definition_size SET bytes = bytes + growth
        WHERE id = coalesce((SELECT id FROM definition_size ORDER BY id LIMIT 1 FOR UPDATE SKIP LOCKED), 1);
        growth := growth + coalesce(nullif(current_setting('polyqueue.growth', true), '')::bigint, 0);
        PERFORM set_config('polyqueue.growth', growth::text, true);
    END IF;
    RETURN NULL;
END
$$;
CREATE FUNCTION public.definition_bytes(definition jsonb) RETURNS bigint
    LANGUAGE plpgsql STABLE
    AS $$
BEGIN
    RETURN octet_length(concat(definition -> 'attributes', definition -> 'tags', definition -> 'filters',
                               definition ->> 'filter', definition ->> 'endpoint'))
        + 64 * (SELECT count(*) FROM jsonb_object_keys(definition -> 'attributes'))
        + 64 * (SELECT count(*) FROM jsonb_object_keys(definition -> 'tags'));
END
$$;
CREATE FUNCTION public.reject_discarded_consumer_group_id() RETURNS trigger
    LANGUAGE plpgsql
    AS $$
BEGIN
    IF EXISTS (SELECT FROM discarded_consumer_group WHERE consumer_group_id = NEW.consumer_group_id) THEN
        RAISE integrity_constraint_violation USING
            MESSAGE = format('consumer group ID %s has been used before', NEW.consumer_group_id),
            HINT = 'The sequence consumer_group_number was set back. Restart a Polyqueue server, which raises it.';
    END IF;
    RETURN NEW;
END
$$;
SET default_tablespace = '';
SET default_table_access_method = heap;
CREATE TABLE public.account_attributes (
    provider text NOT NULL,
    account text NOT NULL,
    region text NOT NULL,
    attributes jsonb NOT NULL
);
CREATE TABLE public.account_clock (
    account text NOT NULL,
    lead_ms bigint NOT NULL,
    frozen_at bigint
);
CREATE TABLE public.active_consumer_group (
    queue_id bigint NOT NULL,
    queue_version bigint NOT NULL,
    consumer_group_id integer NOT NULL,
    paused_until bigint DEFAULT 0 NOT NULL
)
WITH (fillfactor='70');
CREATE TABLE public.applied_file (
    id uuid NOT NULL,
    path text NOT NULL,
    content text NOT NULL,
    applied_at bigint NOT NULL,
    name text
);
CREATE TABLE public.archive_usage (
    queue_id bigint NOT NULL,
    entry bigint NOT NULL,
    messages bigint NOT NULL,
    bytes bigint NOT NULL,
    period_ms bigint NOT NULL,
    evicted_until bigint NOT NULL,
    dropped_from bigint NOT NULL,
    dropped_until bigint NOT NULL,
    archive_id integer NOT NULL
)
WITH (autovacuum_vacuum_threshold='2000', autovacuum_vacuum_scale_factor='0.05', autovacuum_vacuum_cost_delay='0', vacuum_truncate=off);
CREATE TABLE public.archived_message (
    finished_at bigint NOT NULL,
    id bigint NOT NULL,
    sent_at bigint NOT NULL,
    sequence bigint NOT NULL,
    queue_id bigint NOT NULL,
    first_received_at bigint,
    archive_id integer NOT NULL,
    bucket integer NOT NULL,
    receive_count integer NOT NULL,
    replays integer NOT NULL,
    bytes integer NOT NULL,
    outcome text NOT NULL,
    message_group text,
    channel text,
    source text,
    attempts bytea,
    attributes bytea,
    body bytea NOT NULL
)
WITH (autovacuum_vacuum_scale_factor='0.05');
ALTER TABLE ONLY public.archived_message ALTER COLUMN body SET STORAGE EXTERNAL;
CREATE TABLE public.bulk_message (
    task_id text NOT NULL,
    before bigint NOT NULL,
    buckets integer[] NOT NULL,
    visible_at bigint[] NOT NULL,
    ids bigint[] NOT NULL,
    sequences bigint[] NOT NULL,
    message_groups text[] NOT NULL,
    last_receives bigint[]
);
CREATE TABLE public.bulk_task (
    id text NOT NULL,
    queue_id bigint NOT NULL,
    provider text NOT NULL,
    account text NOT NULL,
    region text NOT NULL,
    queue_name text NOT NULL,
    consumer_group text NOT NULL,
    action text NOT NULL,
    per_second integer,
    status text NOT NULL,
    created_at timestamp with time zone NOT NULL,
    progressed_at timestamp with time zone NOT NULL,
    selected bigint DEFAULT 0 NOT NULL,
    done bigint DEFAULT 0 NOT NULL,
    changed bigint DEFAULT 0 NOT NULL,
    without_source bigint DEFAULT 0 NOT NULL,
    origin text DEFAULT 'user=-'::text NOT NULL,
    filter jsonb DEFAULT '{}'::jsonb NOT NULL,
    failure text,
    CONSTRAINT bulk_task_action_check CHECK ((action = ANY (ARRAY['SELECT'::text, 'DELETE'::text, 'RELEASE'::text, 'REDRIVE'::text, 'DELETE_ARCHIVED'::text, 'REPLAY'::text]))),
    CONSTRAINT bulk_task_status_check CHECK ((status = ANY (ARRAY['SELECTING'::text, 'SELECTED'::text, 'RUNNING'::text, 'CANCELLED'::text, 'COMPLETED'::text, 'FAILED'::text])))
);
CREATE TABLE public.change_counter (
    id integer NOT NULL,
    changes bigint NOT NULL
)
WITH (fillfactor='30', autovacuum_vacuum_threshold='500');
CREATE TABLE public.clock_lead (
    id integer NOT NULL,
    since bigint NOT NULL,
    millis bigint NOT NULL,
    CONSTRAINT clock_lead_id_check CHECK ((id = 1))
)
WITH (fillfactor='10');
CREATE TABLE public.cluster (
    id integer NOT NULL,
    last_server_number integer NOT NULL,
    receipt_secret bytea NOT NULL,
    CONSTRAINT cluster_id_check CHECK ((id = 1))
);
CREATE TABLE public.cluster_secret (
    name text NOT NULL,
    content bytea NOT NULL
);
CREATE TABLE public.consumer_group (
    consumer_group_id integer NOT NULL,
    queue_id bigint NOT NULL,
    name text NOT NULL COLLATE pg_catalog."C",
    dead_letters_of text COLLATE pg_catalog."C",
    enabled boolean NOT NULL,
    filter text,
    max_receive_count integer,
    attributes jsonb NOT NULL,
    tags jsonb NOT NULL,
    created_at timestamp with time zone NOT NULL,
    modified_at timestamp with time zone NOT NULL,
    paused_until bigint DEFAULT 0 NOT NULL,
    archive_id integer
);
CREATE SEQUENCE public.consumer_group_number
    AS integer
    START WITH 1
    INCREMENT BY 1
    NO MINVALUE
    NO MAXVALUE
    CACHE 1;
CREATE TABLE public.created_function (
    account text NOT NULL,
    region text NOT NULL,
    name text NOT NULL COLLATE pg_catalog."C",
    timeout_ms bigint
);
CREATE TABLE public.dead_letter_address (
    id bigint NOT NULL,
    expires_at bigint NOT NULL,
    queue_id bigint NOT NULL,
    target_queue_id bigint NOT NULL,
    target_id bigint NOT NULL,
    target_visible_at bigint NOT NULL,
    consumer_group_id integer NOT NULL,
    target_consumer_group_id integer NOT NULL,
    target_bucket integer NOT NULL,
    message_group text NOT NULL COLLATE pg_catalog."C",
    target_message_group text NOT NULL
)
WITH (autovacuum_vacuum_scale_factor='0.05', autovacuum_vacuum_cost_delay='0', vacuum_truncate=off);
CREATE TABLE public.definition_size (
    id integer NOT NULL,
    bytes bigint NOT NULL
)
WITH (fillfactor='30', autovacuum_vacuum_threshold='500');
CREATE TABLE public.deleted_resource (
    account text NOT NULL,
    kind text NOT NULL,
    id text NOT NULL COLLATE pg_catalog."C",
    queue_ocid text NOT NULL,
    region text NOT NULL,
    owner text NOT NULL,
    name bytea NOT NULL,
    created_at bigint NOT NULL,
    deleted_at bigint NOT NULL,
    work_request_id text NOT NULL,
    last_state text NOT NULL,
    CONSTRAINT deleted_resource_kind_check CHECK ((kind = ANY (ARRAY['QUEUE'::text, 'CONSUMER_GROUP'::text])))
);
CREATE TABLE public.delivery (
    visible_at bigint NOT NULL,
    id bigint NOT NULL,
    sent_at bigint NOT NULL,
    first_received_at bigint,
    consumer_group_id integer NOT NULL,
    bucket integer DEFAULT 0 NOT NULL,
    receive_count integer DEFAULT 0 NOT NULL,
    previous_receives integer DEFAULT 0 NOT NULL,
    source text,
    channel text COLLATE pg_catalog."C",
    attributes bytea,
    body bytea,
    message_group_hash bigint,
    queue_id bigint NOT NULL,
    change_id bigint,
    unconfirmed boolean,
    attempts bytea
)
WITH (fillfactor='90', autovacuum_vacuum_scale_factor='0.02', autovacuum_vacuum_threshold='2000', autovacuum_vacuum_cost_delay='0', autovacuum_analyze_scale_factor='0.5');
ALTER TABLE ONLY public.delivery ALTER COLUMN body SET STORAGE EXTERNAL;
CREATE TABLE public.discarded_consumer_group (
    consumer_group_id integer NOT NULL,
    queue_id bigint NOT NULL,
    since bigint NOT NULL
)
WITH (vacuum_truncate=off);
CREATE TABLE public.event_source_mapping (
    id uuid NOT NULL,
    account text NOT NULL,
    region text NOT NULL,
    queue_name text NOT NULL COLLATE pg_catalog."C",
    function_name text NOT NULL COLLATE pg_catalog."C",
    enabled boolean NOT NULL,
    batch_size integer NOT NULL,
    window_ms bigint NOT NULL,
    reports_item_failures boolean NOT NULL,
    filters text[] NOT NULL,
    maximum_concurrency integer,
    attributes jsonb NOT NULL,
    tags jsonb NOT NULL,
    attached boolean NOT NULL,
    modified_at timestamp with time zone NOT NULL
);
CREATE TABLE public.fifo_deduplication (
    expires_at bigint NOT NULL,
    id bigint NOT NULL,
    sequence bigint NOT NULL,
    consumer_group_id integer NOT NULL,
    scope text NOT NULL COLLATE pg_catalog."C",
    deduplication text NOT NULL COLLATE pg_catalog."C",
    queue_id bigint NOT NULL
)
WITH (fillfactor='90', autovacuum_vacuum_scale_factor='0.05', autovacuum_vacuum_cost_delay='0');
CREATE TABLE public.fifo_delivery (
    sequence bigint NOT NULL,
    visible_at bigint NOT NULL,
    id bigint NOT NULL,
    sent_at bigint NOT NULL,
    first_received_at bigint,
    consumer_group_id integer NOT NULL,
    receive_count integer DEFAULT 0 NOT NULL,
    previous_receives integer DEFAULT 0 NOT NULL,
    message_group text NOT NULL COLLATE pg_catalog."C",
    source text,
    attributes bytea,
    body bytea NOT NULL,
    queue_id bigint NOT NULL,
    change_id bigint,
    unconfirmed boolean,
    attempts bytea
)
WITH (fillfactor='80', autovacuum_vacuum_scale_factor='0.02', autovacuum_vacuum_threshold='2000', autovacuum_vacuum_cost_delay='0', autovacuum_analyze_scale_factor='0.5');
ALTER TABLE ONLY public.fifo_delivery ALTER COLUMN body SET STORAGE EXTERNAL;
CREATE TABLE public.fifo_message_group (
    version bigint NOT NULL,
    ready_at bigint NOT NULL,
    first_sequence bigint NOT NULL,
    last_sequence bigint DEFAULT 0 NOT NULL,
    first_timeout_at bigint,
    consumer_group_id integer NOT NULL,
    message_group text NOT NULL COLLATE pg_catalog."C",
    queue_id bigint NOT NULL
)
WITH (fillfactor='60', autovacuum_vacuum_threshold='500', autovacuum_vacuum_scale_factor='0.05', autovacuum_vacuum_cost_delay='0');
CREATE TABLE public.flyway_schema_history (
    installed_rank integer NOT NULL,
    version character varying(50),
    description character varying(200) NOT NULL,
    type character varying(20) NOT NULL,
    script character varying(1000) NOT NULL,
    checksum integer,
    installed_by character varying(100) NOT NULL,
    installed_on timestamp without time zone DEFAULT now() NOT NULL,
    execution_time integer NOT NULL,
    success boolean NOT NULL
);
CREATE TABLE public.idempotency_key (
    id text NOT NULL,
    request text NOT NULL,
    account text,
    attempt uuid NOT NULL,
    created_at bigint NOT NULL,
    alive_until bigint NOT NULL,
    status integer,
    content_type text,
    body bytea
);
CREATE TABLE public.payload (
    queue_id bigint NOT NULL,
    id bigint NOT NULL,
    attributes bytea,
    body bytea NOT NULL
)
WITH (autovacuum_vacuum_scale_factor='0.05', autovacuum_vacuum_cost_delay='0');
ALTER TABLE ONLY public.payload ALTER COLUMN body SET STORAGE EXTERNAL;
CREATE TABLE public.queue (
    id bigint NOT NULL,
    provider text NOT NULL,
    account text NOT NULL,
    region text NOT NULL,
    name text NOT NULL COLLATE pg_catalog."C",
    kind text NOT NULL,
    delay_ms bigint NOT NULL,
    visibility_timeout_ms bigint NOT NULL,
    retention_ms bigint NOT NULL,
    receive_wait_ms bigint NOT NULL,
    maximum_message_size integer NOT NULL,
    dead_letter_queue text,
    max_receive_count integer,
    deduplication_scope text NOT NULL,
    deduplication_ms bigint NOT NULL,
    bucketing text NOT NULL,
    attributes jsonb NOT NULL,
    tags jsonb NOT NULL,
    created_at timestamp with time zone NOT NULL,
    modified_at timestamp with time zone NOT NULL,
    version bigint NOT NULL,
    paused_until bigint,
    archive_ms bigint,
    CONSTRAINT queue_bucketing_check CHECK ((bucketing = ANY (ARRAY['RECEIVE_STATE'::text, 'PRIORITY'::text, 'CHANNEL'::text]))),
    CONSTRAINT queue_deduplication_scope_check CHECK ((deduplication_scope = ANY (ARRAY['QUEUE'::text, 'MESSAGE_GROUP'::text]))),
    CONSTRAINT queue_kind_check CHECK ((kind = ANY (ARRAY['STANDARD'::text, 'FIFO'::text]))),
    CONSTRAINT queue_provider_check CHECK ((provider = ANY (ARRAY['AWS'::text, 'OCI'::text, 'ALIBABA'::text])))
);
CREATE VIEW public.message AS
 WITH recipient AS MATERIALIZED (
         SELECT queue.id AS queue_id,
            own.consumer_group_id,
            queue.provider,
            queue.account,
            queue.region,
            queue.retention_ms,
            COALESCE((queue.attributes ->> 'displayName'::text), queue.name) AS queue,
                CASE
                    WHEN (named.name = 'primary'::text) THEN named.name
                    ELSE COALESCE((named.attributes ->> 'displayName'::text), named.name)
                END AS group_name,
            (own.dead_letters_of IS NOT NULL) AS dead_letters
           FROM ((public.queue
             JOIN public.consumer_group own ON ((own.queue_id = queue.id)))
             JOIN public.consumer_group named ON (((named.queue_id = queue.id) AND (named.name = COALESCE(own.dead_letters_of, own.name)))))
        )
 SELECT stored.provider,
    stored.account,
    stored.region,
    stored.queue,
    stored.queue_id,
        CASE
            WHEN stored.dead_letters THEN (stored.group_name || '-dlq'::text)
            ELSE stored.group_name
        END AS consumer_group,
    stored.id,
        CASE
            WHEN (to_timestamp((((stored.sent_at + stored.retention_ms))::double precision / (1000)::double precision)) <= statement_timestamp()) THEN 'expired'::text
            WHEN (to_timestamp(((stored.visible_at)::double precision / (1000)::double precision)) <= statement_timestamp()) THEN 'visible'::text
            WHEN (stored.receive_count > 0) THEN 'in_flight'::text
            ELSE 'delayed'::text
        END AS state,
    to_timestamp(((stored.sent_at)::double precision / (1000)::double precision)) AS sent_at,
    to_timestamp(((stored.visible_at)::double precision / (1000)::double precision)) AS visible_at,
    to_timestamp(((stored.first_received_at)::double precision / (1000)::double precision)) AS first_received_at,
    to_timestamp((((stored.sent_at + stored.retention_ms))::double precision / (1000)::double precision)) AS expires_at,
    stored.receive_count,
        CASE
            WHEN stored.dead_letters THEN stored.group_name
            ELSE stored.source
        END AS dead_letter_source,
    stored.message_group,
    stored.sequence,
    stored.channel,
    octet_length(stored.body) AS body_bytes,
        CASE
            WHEN (POSITION((decode('00'::text, 'hex'::text)) IN (stored.body)) = 0) THEN convert_from(stored.body, 'UTF8'::name)
            ELSE encode(stored.body, 'escape'::text)
        END AS body
   FROM ( SELECT recipient.provider,
            recipient.account,
            recipient.region,
            recipient.queue,
            recipient.retention_ms,
            recipient.group_name,
            recipient.dead_letters,
            delivery.queue_id,
            delivery.id,
            delivery.sent_at,
            delivery.visible_at,
            delivery.first_received_at,
            delivery.receive_count,
            delivery.source,
            (NULL::text COLLATE "C") AS message_group,
            NULL::bigint AS sequence,
            delivery.channel,
            COALESCE(delivery.body, payload.body) AS body
           FROM ((public.delivery
             JOIN recipient ON (((recipient.queue_id = delivery.queue_id) AND (recipient.consumer_group_id = delivery.consumer_group_id))))
             LEFT JOIN public.payload ON (((payload.queue_id = delivery.queue_id) AND (payload.id = delivery.id))))
        UNION ALL
         SELECT recipient.provider,
            recipient.account,
            recipient.region,
            recipient.queue,
            recipient.retention_ms,
            recipient.group_name,
            recipient.dead_letters,
            fifo.queue_id,
            fifo.id,
            fifo.sent_at,
            fifo.visible_at,
            fifo.first_received_at,
            fifo.receive_count,
            fifo.source,
            fifo.message_group,
            fifo.sequence,
                CASE
                    WHEN (recipient.provider = 'OCI'::text) THEN fifo.message_group
                    ELSE NULL::text
                END AS "case",
            fifo.body
           FROM (public.fifo_delivery fifo
             JOIN recipient ON (((recipient.queue_id = fifo.queue_id) AND (recipient.consumer_group_id = fifo.consumer_group_id))))) stored;
COMMENT ON VIEW public.message IS 'The messages in standard and FIFO queues: one row for each message and consumer group. Read-only. Reading does not receive a message.';
COMMENT ON COLUMN public.message.provider IS 'AWS (SQS), OCI or ALIBABA (MNS).';
COMMENT ON COLUMN public.message.account IS 'The account that owns the queue.';
COMMENT ON COLUMN public.message.region IS 'The queue''s region.';
COMMENT ON COLUMN public.message.queue IS 'The queue''s name. In OCI, its display name, which need not be unique.';
COMMENT ON COLUMN public.message.queue_id IS 'The queue''s row in the table queue. On Citus, a condition on it selects one shard.';
COMMENT ON COLUMN public.message.consumer_group IS '"primary", or the display name of an OCI consumer group. OCI''s dead letters have the suffix "-dlq".';
COMMENT ON COLUMN public.message.id IS 'The internal message ID, which is the same in all consumer groups. Clients see an ID derived from it.';
COMMENT ON COLUMN public.message.state IS 'visible, in_flight, delayed, or expired (past its retention period, but not deleted yet), by the database''s clock.';
COMMENT ON COLUMN public.message.sent_at IS 'When the retention period began: usually when the message was sent.';
COMMENT ON COLUMN public.message.visible_at IS 'When the delay or the visibility timeout ends, or ended.';
COMMENT ON COLUMN public.message.first_received_at IS 'When the message was first received; null if it never was.';
COMMENT ON COLUMN public.message.expires_at IS 'When the retention period ends.';
COMMENT ON COLUMN public.message.receive_count IS 'How often the message was received. In SQS and OCI, a dead letter keeps its earlier receives.';
COMMENT ON COLUMN public.message.dead_letter_source IS 'For a dead letter, the queue that it came from, or in OCI the consumer group. Otherwise null.';
COMMENT ON COLUMN public.message.message_group IS 'The message group in a FIFO queue; otherwise null.';
COMMENT ON COLUMN public.message.sequence IS 'The order within the message group in a FIFO queue; otherwise null.';
COMMENT ON COLUMN public.message.channel IS 'The OCI channel, if the message has one.';
COMMENT ON COLUMN public.message.body_bytes IS 'The body''s size in bytes. Does not read the body.';
COMMENT ON COLUMN public.message.body IS 'The body as the client sent it; some MNS SDKs send Base64. In bytea''s escape format if it contains a zero byte.';
CREATE TABLE public.move_task (
    id text NOT NULL,
    queue_id bigint NOT NULL,
    provider text NOT NULL,
    account text NOT NULL,
    region text NOT NULL,
    source text NOT NULL,
    destination text,
    per_second integer,
    status text NOT NULL,
    failure text,
    started_at timestamp with time zone NOT NULL,
    moved bigint NOT NULL,
    to_move bigint NOT NULL,
    passed_message_group text DEFAULT ''::text NOT NULL,
    passed_visible_at bigint DEFAULT 0 NOT NULL,
    passed_id bigint DEFAULT 0 NOT NULL,
    origin text DEFAULT 'user=-'::text NOT NULL,
    CONSTRAINT move_task_status_check CHECK ((status = ANY (ARRAY['RUNNING'::text, 'CANCELLING'::text, 'CANCELLED'::text, 'COMPLETED'::text, 'FAILED'::text])))
);
CREATE TABLE public.moved_delivery (
    id bigint NOT NULL,
    visible_at bigint NOT NULL,
    consumer_group_id integer NOT NULL,
    bucket integer NOT NULL,
    queue_id bigint NOT NULL
)
WITH (fillfactor='70', autovacuum_vacuum_scale_factor='0.05', autovacuum_vacuum_cost_delay='0', vacuum_truncate=off);
CREATE TABLE public.publication (
    topic_id bigint NOT NULL,
    id bigint NOT NULL,
    published_at bigint NOT NULL,
    expires_at bigint NOT NULL,
    tag text,
    origin text NOT NULL,
    attributes bytea,
    body bytea NOT NULL,
    confirmation boolean DEFAULT false NOT NULL
)
WITH (autovacuum_vacuum_scale_factor='0.02', autovacuum_vacuum_threshold='2000', autovacuum_vacuum_cost_delay='0');
ALTER TABLE ONLY public.publication ALTER COLUMN body SET STORAGE EXTERNAL;
CREATE TABLE public.push (
    topic_id bigint NOT NULL,
    publication_id bigint NOT NULL,
    subscription_id bigint NOT NULL,
    due_at bigint NOT NULL,
    failures integer DEFAULT 0 NOT NULL,
    processing_failures integer DEFAULT 0 NOT NULL,
    last_error text
)
WITH (fillfactor='90', autovacuum_vacuum_scale_factor='0.02', autovacuum_vacuum_threshold='2000', autovacuum_vacuum_cost_delay='0');
CREATE SEQUENCE public.queue_number
    START WITH 1
    INCREMENT BY 1
    NO MINVALUE
    NO MAXVALUE
    CACHE 1;
CREATE TABLE public.receive_attempt (
    expires_at bigint NOT NULL,
    consumer_group_id integer NOT NULL,
    attempt_id text NOT NULL COLLATE pg_catalog."C",
    receipts bytea NOT NULL,
    queue_id bigint NOT NULL
);
CREATE TABLE public.remote_function (
    account text NOT NULL,
    region text NOT NULL,
    name text NOT NULL COLLATE pg_catalog."C",
    endpoint text,
    concurrency integer,
    timeout_ms bigint,
    allow_empty_answer boolean NOT NULL,
    attached boolean NOT NULL,
    handler_id uuid,
    handler_endpoint text,
    handler_concurrency integer
);
CREATE TABLE public.replay_record (
    queue_id bigint NOT NULL,
    origin_id bigint NOT NULL,
    replay_key bigint NOT NULL,
    sent_at bigint NOT NULL,
    recorded_at bigint NOT NULL,
    consumer_group_id integer NOT NULL,
    message_group text COLLATE pg_catalog."C"
);
CREATE TABLE public.running_server (
    id uuid NOT NULL,
    files text NOT NULL,
    asked bigint DEFAULT 0 NOT NULL,
    answered bigint DEFAULT 0 NOT NULL,
    joined_at bigint NOT NULL
);
CREATE TABLE public.schema_compatibility (
    version text NOT NULL,
    oldest_compatible_version text NOT NULL
);
CREATE TABLE public.subscription (
    id bigint NOT NULL,
    topic_id bigint NOT NULL,
    name text NOT NULL COLLATE pg_catalog."C",
    endpoint text NOT NULL,
    queue text,
    format text NOT NULL,
    retry text NOT NULL,
    tag text,
    created_at timestamp with time zone NOT NULL,
    modified_at timestamp with time zone NOT NULL,
    dead_letter_queue text,
    attributes jsonb DEFAULT '{}'::jsonb NOT NULL,
    queue_account text,
    queue_region text,
    dead_letter_account text,
    dead_letter_region text,
    expires_at timestamp with time zone,
    version bigint DEFAULT 0 NOT NULL
);
CREATE SEQUENCE public.subscription_number
    START WITH 1
    INCREMENT BY 1
    NO MINVALUE
    NO MAXVALUE
    CACHE 1;
CREATE TABLE public.test_account (
    account text NOT NULL,
    queues text NOT NULL,
    template_resources text DEFAULT '[]'::text NOT NULL,
    temporary boolean NOT NULL,
    used_at bigint NOT NULL
);
CREATE TABLE public.topic (
    id bigint NOT NULL,
    provider text NOT NULL,
    account text NOT NULL,
    region text NOT NULL,
    name text NOT NULL COLLATE pg_catalog."C",
    maximum_message_size integer NOT NULL,
    retention_ms bigint NOT NULL,
    attributes jsonb NOT NULL,
    created_at timestamp with time zone NOT NULL,
    modified_at timestamp with time zone NOT NULL,
    tags jsonb DEFAULT '{}'::jsonb NOT NULL,
    deduplication_scope text,
    version bigint DEFAULT 0 NOT NULL,
    CONSTRAINT topic_deduplication_scope_check CHECK ((deduplication_scope = ANY (ARRAY['TOPIC'::text, 'MESSAGE_GROUP'::text]))),
    CONSTRAINT topic_provider_check CHECK ((provider = ANY (ARRAY['AWS'::text, 'OCI'::text, 'ALIBABA'::text])))
);
CREATE TABLE public.topic_deduplication (
    topic_id bigint NOT NULL,
    expires_at bigint NOT NULL,
    publication_id bigint NOT NULL,
    sequence bigint NOT NULL,
    scope text NOT NULL COLLATE pg_catalog."C",
    deduplication text NOT NULL COLLATE pg_catalog."C"
)
WITH (fillfactor='90', autovacuum_vacuum_scale_factor='0.05', autovacuum_vacuum_cost_delay='0');
CREATE SEQUENCE public.topic_number
    START WITH 1
    INCREMENT BY 1
    NO MINVALUE
    NO MAXVALUE
    CACHE 1;
CREATE TABLE public.topic_sequence (
    topic_id bigint NOT NULL,
    last_sequence bigint NOT NULL
)
WITH (fillfactor='30', autovacuum_vacuum_threshold='500', autovacuum_vacuum_cost_delay='0');
CREATE TABLE public.work_request (
    id text NOT NULL,
    provider text NOT NULL,
    account text NOT NULL,
    operation text NOT NULL,
    owner text NOT NULL,
    attributes jsonb NOT NULL,
    retry_scope text,
    retry_token text,
    fingerprint text,
    accepted_at timestamp with time zone NOT NULL,
    finished_at timestamp with time zone NOT NULL
);
INSERT INTO public.account_attributes VALUES
	('ALIBABA', '1234567890123456', 'cn-local', '{"LoggingBucket": "logs"}');
INSERT INTO public.account_clock VALUES
	('1234567890123456', 4014, 1799553396633),
	('000000000000', 3993, 1799553396722),
	('oc1', 3979, 1799553396736);
INSERT INTO public.active_consumer_group VALUES
	(7, 1799553389121, 9, 0),
	(8, 1799553389367, 10, 0),
	(9, 1799553392073, 11, 0),
	(10, 1799553392115, 12, 0),
	(11, 1799553393138, 13, 0),
	(12, 1799553393199, 14, 0),
	(13, 1799553393994, 15, 0),
	(14, 1799553394035, 16, 0),
	(15, 1799553395059, 17, 0),
	(17, 1799553397302, 20, 0),
	(17, 1799553397302, 21, 0),
	(16, 1799553397507, 18, 0),
	(16, 1799553397507, 19, 0),
	(16, 1799553397507, 22, 0),
	(16, 1799553397507, 23, 0),
	(42, 1799553414306, 55, 9223372036854775807),
	(48, 1799553414397, 63, 1799553996722),
	(19, 1799553400220, 26, 0),
	(20, 1799553400233, 27, 0),
	(21, 1799553400316, 28, 0),
	(21, 1799553400316, 29, 0),
	(22, 1799553400330, 31, 0),
	(22, 1799553400330, 30, 0),
	(23, 1799553400348, 32, 0),
	(24, 1799553400357, 33, 0),
	(25, 1799553400480, 34, 0),
	(26, 1799553400566, 35, 0),
	(27, 1799553400623, 36, 0),
	(28, 1799553400979, 37, 0),
	(29, 1799553401021, 38, 0),
	(30, 1799553402124, 39, 0),
	(31, 1799553402221, 40, 0),
	(32, 1799553402332, 41, 0),
	(32, 1799553402332, 42, 0),
	(33, 1799553402460, 43, 0),
	(33, 1799553402460, 44, 0),
	(34, 1799553402542, 45, 0),
	(35, 1799553402596, 46, 0),
	(36, 1799553408220, 47, 0),
	(37, 1799553408291, 48, 0),
	(38, 1799553408341, 49, 0),
	(38, 1799553408341, 50, 0),
	(39, 1799553408393, 51, 0),
	(39, 1799553408393, 52, 0),
	(40, 1799553408438, 53, 0),
	(41, 1799553408504, 54, 0),
	(43, 1799553414484, 56, 9223372036854775807),
	(49, 1799553414545, 64, 1799553996722),
	(44, 1799553414654, 57, 0),
	(44, 1799553414654, 58, 9223372036854775807),
	(50, 1799553414737, 65, 1799553996736),
	(45, 1799553415268, 59, 0),
	(45, 1799553415268, 60, 9223372036854775807),
	(46, 1799553415836, 61, 9223372036854775807),
	(47, 1799553416016, 62, 9223372036854775807),
	(55, 1799553416625, 75, 0),
	(59, 1799553416808, 81, 0),
	(64, 1799553419555, 87, 0),
	(64, 1799553419555, 88, 0),
	(1, 1799553433792, 1, 0),
	(3, 1799553433893, 3, 0),
	(3, 1799553433893, 4, 0),
	(5, 1799553433983, 7, 0),
	(2, 1799553434047, 2, 0),
	(4, 1799553434085, 5, 0),
	(4, 1799553434085, 6, 0),
	(6, 1799553434125, 8, 0),
	(50, 1799553414737, 66, 0),
	(52, 1799553415910, 69, 1799553996633),
	(54, 1799553416463, 73, 1799553996736),
	(54, 1799553416463, 74, 0),
	(57, 1799553416726, 77, 0),
	(57, 1799553416726, 78, 0),
	(60, 1799553416842, 82, 0),
	(61, 1799553419396, 83, 0),
	(65, 1799553419596, 89, 0),
	(51, 1799553415437, 67, 1799553996736),
	(51, 1799553415437, 68, 0),
	(54, 1799553416463, 71, 0),
	(54, 1799553416463, 72, 0),
	(58, 1799553416775, 79, 0),
	(58, 1799553416775, 80, 0),
	(62, 1799553419451, 84, 0),
	(63, 1799553419502, 85, 0),
	(63, 1799553419502, 86, 0),
	(66, 1799553419637, 90, 0),
	(53, 1799553416080, 70, 1799553996633),
	(56, 1799553416673, 76, 0),
	(67, 1799553426634, 91, 0),
	(68, 1799553426662, 92, 0),
	(69, 1799553426696, 93, 0),
	(69, 1799553426696, 94, 0),
	(70, 1799553426741, 95, 0),
	(70, 1799553426741, 96, 0),
	(71, 1799553426772, 97, 0),
	(72, 1799553426799, 98, 0),
	(73, 1799553434518, 99, 0),
	(74, 1799553434644, 100, 0),
	(74, 1799553434644, 101, 0),
	(75, 1799553434755, 102, 0),
	(76, 1799553435175, 103, 0),
	(77, 1799553435242, 104, 0),
	(77, 1799553435242, 105, 0),
	(78, 1799553435310, 106, 0);
INSERT INTO public.applied_file VALUES
	('b36adc53-966c-4ee3-8218-64dcdc99af27', '/formats.invalid/format-4.named.json', '{"declarations":{"mns-queue 1234567890123456 cn-local started-named":{"VisibilityTimeout":"d06074cc1e1fef695019c1bfe724f98a"},"mns-topic 1234567890123456 cn-local started-named":{},"mns-topic 1234567890123456 cn-local started-named/started-named":{"Endpoint":"3a7476f3885a3e28b63df5f12612211d"},"oci-queue ocid1.queue.oc1.local.6gl7gctprtiozbi4e77gxemwyr2tqi4uwxzavnuj6iyrncfysa5lm3hyhwq3":{"displayName":"a2a7fb72cdeb00c2b051ca1260db2ab1","visibilityInSeconds":"d06074cc1e1fef695019c1bfe724f98a"},"sns-topic 000000000000 us-east-1 started-named":{},"sns-topic 000000000000 us-east-1 started-named/7186364cfc43309c40189cbf9dbe23a7":{"whether its queues need a policy":"fb57fd38d1baf37019fe77d26cf52fbc"},"sqs-queue 000000000000 us-east-1 started-named":{"VisibilityTimeout":"d06074cc1e1fef695019c1bfe724f98a"}},"announced":[],"versions":["4204368add2039cdef67739722649f0c"],"current":"4204368add2039cdef67739722649f0c","retired":[],"guessed":[],"source":"ec814a289d7cee6eb7ea33590d51fc8c"}', 1799553387485, 'started-named'),
	('6e8d9d61-5556-4181-b084-338f98a73eb8', '/formats.invalid/format-4.unnamed.json', '{"declarations":{"mns-queue 1234567890123456 cn-local started-unnamed":{"VisibilityTimeout":"d06074cc1e1fef695019c1bfe724f98a"},"mns-topic 1234567890123456 cn-local started-unnamed":{},"mns-topic 1234567890123456 cn-local started-unnamed/started-unnamed":{"Endpoint":"f3d53a134eb60fe51eed39b2aa036fb8"},"oci-queue ocid1.queue.oc1.local.pdrl7driqpubboidck2xm5iabqw2ppjwe4y5orewbjxhnyj4xzccuq3hropt":{"displayName":"403c7a3c20635ea36b4c65fd84987f9c","visibilityInSeconds":"d06074cc1e1fef695019c1bfe724f98a"},"sns-topic 000000000000 us-east-1 started-unnamed":{},"sns-topic 000000000000 us-east-1 started-unnamed/8bd46a3ffad3c959e42878e66f66d1a0":{"whether its queues need a policy":"43457fbf34fd30413db5808934ff6704"},"sqs-queue 000000000000 us-east-1 started-unnamed":{"VisibilityTimeout":"d06074cc1e1fef695019c1bfe724f98a"}},"announced":[],"versions":["b573e22d26b751d0e263a25f4df3e5e4"],"current":"b573e22d26b751d0e263a25f4df3e5e4","retired":[],"guessed":[],"source":"31ec7d4c7c6cb98eed0df885686881a3"}', 1799553387485, NULL),
	('56e2446a-5f5c-40af-96f4-f288a7c8d406', 'applied-named.json', '{"declarations":{"mns-queue 1234567890123456 cn-local applied-named":{"VisibilityTimeout":"d06074cc1e1fef695019c1bfe724f98a"},"mns-topic 1234567890123456 cn-local applied-named":{},"mns-topic 1234567890123456 cn-local applied-named/applied-named":{"Endpoint":"02de3b5d03fa472b753cf677edfe303e"},"oci-queue ocid1.queue.oc1.local.qmwrfdc4qe4e3o6hyrj2uzye5ssh7zcphisdsqmrfy5jmfgz3v2kbe5ixnzg":{"displayName":"fbdcfa7241df75d79ee07803262ca09b","visibilityInSeconds":"d06074cc1e1fef695019c1bfe724f98a"},"sns-topic 000000000000 us-east-1 applied-named":{},"sns-topic 000000000000 us-east-1 applied-named/a7becea34af956439a5aa9a936729c2a":{"whether its queues need a policy":"dbee9bbe9cd693b579d148008a16e8aa"},"sqs-queue 000000000000 us-east-1 applied-named":{"VisibilityTimeout":"d06074cc1e1fef695019c1bfe724f98a"}},"announced":[],"versions":["700409557bb7f658713c8b6054d5d31e"],"current":"700409557bb7f658713c8b6054d5d31e","retired":[],"guessed":[],"source":"b647b091241c9ddcd556b2d6df70c32c"}', 1799553434406, 'applied-named'),
	('f0b7db14-9d7b-49bf-81ef-5af7f2d3aed4', 'applied-unnamed.json', '{"declarations":{"mns-queue 1234567890123456 cn-local applied-unnamed":{"VisibilityTimeout":"d06074cc1e1fef695019c1bfe724f98a"},"mns-topic 1234567890123456 cn-local applied-unnamed":{},"mns-topic 1234567890123456 cn-local applied-unnamed/applied-unnamed":{"Endpoint":"56365d63e1784cd136b1c1ef0379a8e6"},"oci-queue ocid1.queue.oc1.local.3wz5jdfcqb4hjpghdxrogltjqlnlkg6dvpjpuse7b2znqwlnxtq6trldkgkq":{"displayName":"4a23666e79d74afd16b53e5e87056389","visibilityInSeconds":"d06074cc1e1fef695019c1bfe724f98a"},"sns-topic 000000000000 us-east-1 applied-unnamed":{},"sns-topic 000000000000 us-east-1 applied-unnamed/388bf54fec85694e7e21751236cd6d5d":{"whether its queues need a policy":"a3469ca0f1af4c1b33c607ee9cd6f807"},"sqs-queue 000000000000 us-east-1 applied-unnamed":{"VisibilityTimeout":"d06074cc1e1fef695019c1bfe724f98a"}},"announced":[],"versions":["6df66a114bf79f8882135b5e0dfd696b"],"current":"6df66a114bf79f8882135b5e0dfd696b","retired":[],"guessed":[],"source":"39a6e7ce39a11e21d272974f737cf508"}', 1799553435075, NULL);
INSERT INTO public.archive_usage VALUES
	(30, -5246168290670860686, 3, 802, 604800000, 0, 0, 0, 39),
	(31, 1219223976677084315, 3, 969, 604800000, 0, 0, 0, 40),
	(32, -8017802523368091124, 3, 802, 604800000, 0, 0, 0, 41),
	(33, 6627863072981855141, 3, 816, 604800000, 0, 0, 0, 43),
	(34, 2724361941553663919, 3, 802, 604800000, 0, 0, 0, 45),
	(35, -5176546900240453096, 3, 924, 604800000, 0, 0, 0, 46),
	(36, -4705624224509517527, 2, 495, 604800000, 0, 0, 0, 47),
	(37, -5762639974118987103, 2, 595, 604800000, 0, 0, 0, 48),
	(38, 5054518516955878312, 2, 495, 604800000, 0, 0, 0, 49),
	(39, 3359526325313415394, 2, 495, 604800000, 0, 0, 0, 51),
	(40, -6457757549781944407, 2, 495, 604800000, 0, 0, 0, 53),
	(41, 191590131497772096, 2, 573, 604800000, 0, 0, 0, 54),
	(61, -499629417469183929, 3, 687, 604800000, 0, 0, 0, 83),
	(62, -39496977061612369, 3, 978, 604800000, 0, 0, 0, 84),
	(63, -3095604539485719848, 3, 687, 604800000, 0, 0, 0, 85),
	(64, 4567716929283223679, 3, 687, 604800000, 0, 0, 0, 88),
	(65, 7223322057411561256, 3, 687, 604800000, 0, 0, 0, 89),
	(66, -6550880560392625534, 3, 804, 604800000, 0, 0, 0, 90),
	(67, -7035479252736892172, 4, 995, 604800000, 0, 0, 0, 91),
	(68, -7450884327374771746, 4, 1205, 604800000, 0, 0, 0, 92),
	(69, -726460785020984461, 4, 995, 604800000, 0, 0, 0, 93),
	(70, -5253882085648426488, 4, 995, 604800000, 0, 0, 0, 96),
	(71, 7874964610318544485, 4, 995, 604800000, 0, 0, 0, 97),
	(72, 1881428842198077000, 4, 1151, 604800000, 0, 0, 0, 98);
INSERT INTO public.archived_message VALUES
	(1799553396722, 929946833336143872, 1799553396722, 0, 30, 1799553396722, 39, 0, 2, 1, 291, 'DELETED', NULL, NULL, NULL, '\x002a00000002000001a2fdbe2522000000000000000000000001a2fdbdaff2093132372e302e302e3100002a00000001000001a2fdbdaff2000001a2fdbdaff204000001a2fdbdaff2093132372e302e302e3100', NULL, '\x72657472696564'),
	(1799553396722, 929946836049858560, 1799553396722, 0, 30, 1799553396722, 39, 0, 1, 0, 304, 'DELETED', NULL, NULL, NULL, '\x002a00000001000001a2fdbe2522000000000000000000000001a2fdbdaff2093132372e302e302e3100', '\x02000000000001000000000012706f6c7971756575653a7265706c61794f66000000143932393934363833333333363134333837322030', '\x72657472696564'),
	(1799553396722, 929946836452511744, 1799553396722, 0, 30, NULL, 39, 0, 0, 0, 207, 'REMOVED', NULL, NULL, NULL, NULL, NULL, '\x72656d6f766564'),
	(1799553396722, 929946839313027072, 1799553396722, 929946839313027072, 31, 1799553396722, 40, 0, 2, 1, 344, 'DELETED', 'customer', NULL, NULL, '\x002a00000002000001a2fdbe2522000000000000000000000001a2fdbdaff2093132372e302e302e3100002a00000001000001a2fdbdaff2000001a2fdbdaff204000001a2fdbdaff2093132372e302e302e3100', '\x020000000000010000000000164d65737361676544656475706c69636174696f6e49640000000e3732363537343732363936353634', '\x72657472696564'),
	(1799553396722, 929946840952999936, 1799553396722, 929946840952999936, 31, 1799553396722, 40, 0, 1, 0, 365, 'DELETED', 'customer', NULL, NULL, '\x002a00000001000001a2fdbe2522000000000000000000000001a2fdbdaff2093132372e302e302e3100', '\x020000000000020000000000164d65737361676544656475706c69636174696f6e49640000000e373236353734373236393635363400000012706f6c7971756575653a7265706c61794f660000002539323939343638333933313330323730373220393239393436383339333133303237303732', '\x72657472696564'),
	(1799553396722, 929946841418567680, 1799553396722, 929946841418567680, 31, NULL, 40, 0, 0, 0, 260, 'REMOVED', 'other', NULL, NULL, NULL, '\x020000000000010000000000164d65737361676544656475706c69636174696f6e49640000000e3732363536643666373636353634', '\x72656d6f766564'),
	(1799553396736, 929946842978848768, 1799553396736, 0, 32, 1799553396736, 41, 0, 2, 1, 291, 'DELETED', NULL, NULL, NULL, '\x002a00000002000001a2fdbe2530000000000000000000000001a2fdbdb000093132372e302e302e3100002a00000001000001a2fdbdb000000001a2fdbdb00004000001a2fdbdb000093132372e302e302e3100', NULL, '\x72657472696564'),
	(1799553396736, 929946844623015936, 1799553396736, 0, 32, 1799553396736, 41, 0, 1, 0, 304, 'DELETED', NULL, NULL, NULL, '\x002a00000001000001a2fdbe2530000000000000000000000001a2fdbdb000093132372e302e302e3100', '\x02000000000001000000000012706f6c7971756575653a7265706c61794f66000000143932393934363834323937383834383736382030', '\x72657472696564'),
	(1799553396736, 929946845357019136, 1799553396736, 0, 32, NULL, 41, 0, 0, 0, 207, 'REMOVED', NULL, NULL, NULL, NULL, NULL, '\x72656d6f766564'),
	(1799553396736, 929946846996992000, 1799553396736, 908151217770496, 33, 1799553396736, 43, 0, 2, 1, 291, 'DELETED', 'customer', NULL, NULL, '\x002a00000002000001a2fdbe2530000000000000000000000001a2fdbdb000093132372e302e302e3100002a00000001000001a2fdbdb000000001a2fdbdb00004000001a2fdbdb000093132372e302e302e3100', NULL, '\x72657472696564'),
	(1799553396736, 929946848783765504, 1799553396736, 908151219515392, 33, 1799553396736, 43, 0, 1, 0, 318, 'DELETED', 'customer', NULL, NULL, '\x002a00000001000001a2fdbe2530000000000000000000000001a2fdbdb000093132372e302e302e3100', '\x02000000000001000000000012706f6c7971756575653a7265706c61794f660000002239323939343638343639393639393230303020393038313531323137373730343936', '\x72657472696564'),
	(1799553396736, 929946850025279488, 1799553396736, 908151220727808, 33, NULL, 43, 0, 0, 0, 207, 'REMOVED', 'other', NULL, NULL, NULL, NULL, '\x72656d6f766564'),
	(1799553396633, 929946851401011200, 1799553396633, 0, 34, 1799553396633, 45, 8, 2, 1, 291, 'DELETED', NULL, NULL, NULL, '\x002a00000002000001a2fdbe24c9000000000000000000000001a2fdbdaf99093132372e302e302e3100002a00000001000001a2fdbdaf99000001a2fdbdaf9904000001a2fdbdaf99093132372e302e302e3100', NULL, '\x72657472696564'),
	(1799553396633, 929946852411838464, 1799553396633, 0, 34, 1799553396633, 45, 8, 1, 0, 304, 'DELETED', NULL, NULL, NULL, '\x002a00000001000001a2fdbe24c9000000000000000000000001a2fdbdaf99093132372e302e302e3100', '\x02000000000001000000000012706f6c7971756575653a7265706c61794f66000000143932393934363835313430313031313230302030', '\x72657472696564'),
	(1799553396633, 929946852663496704, 1799553396633, 0, 34, NULL, 45, 8, 0, 0, 207, 'REMOVED', NULL, NULL, NULL, NULL, NULL, '\x72656d6f766564'),
	(1799553396633, 929946853577854976, 1799553396633, 929946853577854976, 35, 1799553396633, 46, 0, 2, 1, 330, 'DELETED', 'customer', NULL, NULL, '\x002a00000002000001a2fdbe24c9000000000000000000000001a2fdbdaf99093132372e302e302e3100002a00000001000001a2fdbdaf99000001a2fdbdaf9904000001a2fdbdaf99093132372e302e302e3100', '\x0200000000000100000000000e4d65737361676547726f7570496400000008637573746f6d6572', '\x72657472696564'),
	(1799553396633, 929946854571905024, 1799553396633, 929946854571905024, 35, 1799553396633, 46, 0, 1, 0, 351, 'DELETED', 'customer', NULL, NULL, '\x002a00000001000001a2fdbe24c9000000000000000000000001a2fdbdaf99093132372e302e302e3100', '\x0200000000000200000000000e4d65737361676547726f7570496400000008637573746f6d657200000012706f6c7971756575653a7265706c61794f660000002539323939343638353335373738353439373620393239393436383533353737383534393736', '\x72657472696564'),
	(1799553396633, 929946854928420864, 1799553396633, 929946854928420864, 35, NULL, 46, 0, 0, 0, 243, 'REMOVED', 'other', NULL, NULL, NULL, '\x0200000000000100000000000e4d65737361676547726f75704964000000056f74686572', '\x72656d6f766564'),
	(1799553396722, 929946858149646336, 1799553396722, 0, 36, 1799553396722, 47, 0, 1, 1, 247, 'DELETED', NULL, NULL, NULL, '\x002a00000001000001a2fdbe2522000000000000000000000001a2fdbdaff2093132372e302e302e3100', NULL, '\x6669727374'),
	(1799553396722, 929946858581659648, 1799553396722, 0, 36, 1799553396722, 47, 0, 1, 1, 248, 'DELETED', NULL, NULL, NULL, '\x002a00000001000001a2fdbe2522000000000000000000000001a2fdbdaff2093132372e302e302e3100', NULL, '\x7365636f6e64'),
	(1799553396722, 929946860372627456, 1799553396722, 929946860372627456, 37, 1799553396722, 48, 0, 1, 1, 296, 'DELETED', 'customer', NULL, NULL, '\x002a00000001000001a2fdbe2522000000000000000000000001a2fdbdaff2093132372e302e302e3100', '\x020000000000010000000000164d65737361676544656475706c69636174696f6e49640000000a36363639373237333734', '\x6669727374'),
	(1799553396722, 929946860708171776, 1799553396722, 929946860708171776, 37, 1799553396722, 48, 0, 1, 1, 299, 'DELETED', 'customer', NULL, NULL, '\x002a00000001000001a2fdbe2522000000000000000000000001a2fdbdaff2093132372e302e302e3100', '\x020000000000010000000000164d65737361676544656475706c69636174696f6e49640000000c373336353633366636653634', '\x7365636f6e64'),
	(1799553396736, 929946863069564928, 1799553396736, 0, 38, 1799553396736, 49, 0, 1, 1, 247, 'DELETED', NULL, NULL, NULL, '\x002a00000001000001a2fdbe2530000000000000000000000001a2fdbdb000093132372e302e302e3100', NULL, '\x6669727374'),
	(1799553396736, 929946863996506112, 1799553396736, 0, 38, 1799553396736, 49, 0, 1, 1, 248, 'DELETED', NULL, NULL, NULL, '\x002a00000001000001a2fdbe2530000000000000000000000001a2fdbdb000093132372e302e302e3100', NULL, '\x7365636f6e64'),
	(1799553396736, 929946867951734784, 1799553396736, 908151238234112, 39, 1799553396736, 51, 0, 1, 1, 247, 'DELETED', 'customer', NULL, NULL, '\x002a00000001000001a2fdbe2530000000000000000000000001a2fdbdb000093132372e302e302e3100', NULL, '\x6669727374'),
	(1799553396736, 929946868702515200, 1799553396736, 908151238967296, 39, 1799553396736, 51, 0, 1, 1, 248, 'DELETED', 'customer', NULL, NULL, '\x002a00000001000001a2fdbe2530000000000000000000000001a2fdbdb000093132372e302e302e3100', NULL, '\x7365636f6e64'),
	(1799553396633, 929946871969878016, 1799553396633, 0, 40, 1799553396633, 53, 8, 1, 1, 247, 'DELETED', NULL, NULL, NULL, '\x002a00000001000001a2fdbe24c9000000000000000000000001a2fdbdaf99093132372e302e302e3100', NULL, '\x6669727374'),
	(1799553396633, 929946872225730560, 1799553396633, 0, 40, 1799553396633, 53, 8, 1, 1, 248, 'DELETED', NULL, NULL, NULL, '\x002a00000001000001a2fdbe24c9000000000000000000000001a2fdbdaf99093132372e302e302e3100', NULL, '\x7365636f6e64'),
	(1799553396633, 929946874671009792, 1799553396633, 929946874671009792, 41, 1799553396633, 54, 0, 1, 1, 286, 'DELETED', 'customer', NULL, NULL, '\x002a00000001000001a2fdbe24c9000000000000000000000001a2fdbdaf99093132372e302e302e3100', '\x0200000000000100000000000e4d65737361676547726f7570496400000008637573746f6d6572', '\x6669727374'),
	(1799553396633, 929946874977193984, 1799553396633, 929946874977193984, 41, 1799553396633, 54, 0, 1, 1, 287, 'DELETED', 'customer', NULL, NULL, '\x002a00000001000001a2fdbe24c9000000000000000000000001a2fdbdaf99093132372e302e302e3100', '\x0200000000000100000000000e4d65737361676547726f7570496400000008637573746f6d6572', '\x7365636f6e64'),
	(1799553396722, 929946905020993536, 1799553396722, 0, 61, NULL, 83, 0, 0, 0, 229, 'REMOVED', NULL, NULL, NULL, NULL, NULL, '\x7b2263697479223a20224265726e222c20226e756d626572223a20347d'),
	(1799553396722, 929946904735780864, 1799553396722, 0, 61, NULL, 83, 0, 0, 0, 229, 'REMOVED', NULL, NULL, NULL, NULL, NULL, '\x7b2263697479223a20224265726e222c20226e756d626572223a20307d'),
	(1799553396722, 929946904836444160, 1799553396722, 0, 61, NULL, 83, 0, 0, 0, 229, 'REMOVED', NULL, NULL, NULL, NULL, NULL, '\x7b2263697479223a20224f736c6f222c20226e756d626572223a20317d'),
	(1799553396722, 929946910179987456, 1799553396722, 929946910179987456, 62, NULL, 84, 0, 0, 0, 326, 'REMOVED', 'customer', NULL, NULL, NULL, '\x020000000000010000000000164d65737361676544656475706c69636174696f6e49640000003a37623232363336393734373932323361323032323432363537323665323232633230323236653735366436323635373232323361323033303764', '\x7b2263697479223a20224265726e222c20226e756d626572223a20307d'),
	(1799553396722, 929946910402285568, 1799553396722, 929946910402285568, 62, NULL, 84, 0, 0, 0, 326, 'REMOVED', 'customer', NULL, NULL, NULL, '\x020000000000010000000000164d65737361676544656475706c69636174696f6e49640000003a37623232363336393734373932323361323032323432363537323665323232633230323236653735366436323635373232323361323033343764', '\x7b2263697479223a20224265726e222c20226e756d626572223a20347d'),
	(1799553396722, 929946910242902016, 1799553396722, 929946910242902016, 62, NULL, 84, 0, 0, 0, 326, 'REMOVED', 'customer', NULL, NULL, NULL, '\x020000000000010000000000164d65737361676544656475706c69636174696f6e49640000003a37623232363336393734373932323361323032323466373336633666323232633230323236653735366436323635373232323361323033313764', '\x7b2263697479223a20224f736c6f222c20226e756d626572223a20317d'),
	(1799553396736, 929946914844053504, 1799553396736, 0, 63, NULL, 85, 0, 0, 0, 229, 'REMOVED', NULL, NULL, NULL, NULL, NULL, '\x7b2263697479223a20224265726e222c20226e756d626572223a20307d'),
	(1799553396736, 929946915401895936, 1799553396736, 0, 63, NULL, 85, 0, 0, 0, 229, 'REMOVED', NULL, NULL, NULL, NULL, NULL, '\x7b2263697479223a20224265726e222c20226e756d626572223a20347d'),
	(1799553396736, 929946914961494016, 1799553396736, 0, 63, NULL, 85, 0, 0, 0, 229, 'REMOVED', NULL, NULL, NULL, NULL, NULL, '\x7b2263697479223a20224f736c6f222c20226e756d626572223a20317d'),
	(1799553396736, 929946919935938560, 1799553396736, 908151288999936, 64, NULL, 88, 0, 0, 0, 229, 'REMOVED', 'customer', NULL, NULL, NULL, NULL, '\x7b2263697479223a20224265726e222c20226e756d626572223a20307d'),
	(1799553396736, 929946920674136064, 1799553396736, 908151289720832, 64, NULL, 88, 0, 0, 0, 229, 'REMOVED', 'customer', NULL, NULL, NULL, NULL, '\x7b2263697479223a20224265726e222c20226e756d626572223a20347d'),
	(1799553396736, 929946920112099328, 1799553396736, 908151289171968, 64, NULL, 88, 0, 0, 0, 229, 'REMOVED', 'customer', NULL, NULL, NULL, NULL, '\x7b2263697479223a20224f736c6f222c20226e756d626572223a20317d'),
	(1799553396633, 929946924293820416, 1799553396633, 0, 65, NULL, 89, 8, 0, 0, 229, 'REMOVED', NULL, NULL, NULL, NULL, NULL, '\x7b2263697479223a20224265726e222c20226e756d626572223a20307d'),
	(1799553396633, 929946924654530560, 1799553396633, 0, 65, NULL, 89, 8, 0, 0, 229, 'REMOVED', NULL, NULL, NULL, NULL, NULL, '\x7b2263697479223a20224265726e222c20226e756d626572223a20347d'),
	(1799553396633, 929946924386095104, 1799553396633, 0, 65, NULL, 89, 8, 0, 0, 229, 'REMOVED', NULL, NULL, NULL, NULL, NULL, '\x7b2263697479223a20224f736c6f222c20226e756d626572223a20317d'),
	(1799553396633, 929946929083715584, 1799553396633, 929946929083715584, 66, NULL, 90, 0, 0, 0, 268, 'REMOVED', 'customer', NULL, NULL, NULL, '\x0200000000000100000000000e4d65737361676547726f7570496400000008637573746f6d6572', '\x7b2263697479223a20224265726e222c20226e756d626572223a20307d'),
	(1799553396633, 929946929545089024, 1799553396633, 929946929545089024, 66, NULL, 90, 0, 0, 0, 268, 'REMOVED', 'customer', NULL, NULL, NULL, '\x0200000000000100000000000e4d65737361676547726f7570496400000008637573746f6d6572', '\x7b2263697479223a20224265726e222c20226e756d626572223a20347d'),
	(1799553396633, 929946929196961792, 1799553396633, 929946929196961792, 66, NULL, 90, 0, 0, 0, 268, 'REMOVED', 'customer', NULL, NULL, NULL, '\x0200000000000100000000000e4d65737361676547726f7570496400000008637573746f6d6572', '\x7b2263697479223a20224f736c6f222c20226e756d626572223a20317d'),
	(1799553396722, 929946934917992448, 1799553396722, 0, 67, 1799553396722, 91, 0, 1, 0, 248, 'DELETED', NULL, NULL, NULL, '\x002a00000001000001a2fdbe2522000000000000000000000001a2fdbdaff2093132372e302e302e3100', NULL, '\x726566756e64'),
	(1799553396722, 929946935245148160, 1799553396722, 0, 67, 1799553396722, 91, 0, 1, 0, 249, 'DELETED', NULL, NULL, NULL, '\x002a00000001000001a2fdbe2522000000000000000000000001a2fdbdaff2093132372e302e302e3100', NULL, '\x6f726465722032'),
	(1799553396722, 929946935601664000, 1799553396722, 0, 67, 1799553396722, 91, 0, 1, 0, 249, 'DELETED', NULL, NULL, NULL, '\x002a00000001000001a2fdbe2522000000000000000000000001a2fdbdaff2093132372e302e302e3100', NULL, '\x6f726465722033'),
	(1799553396722, 929946934750220288, 1799553396722, 0, 67, 1799553396722, 91, 0, 1, 1, 249, 'DELETED', NULL, NULL, NULL, '\x002a00000001000001a2fdbe2522000000000000000000000001a2fdbdaff2093132372e302e302e3100', NULL, '\x6f726465722031'),
	(1799553396722, 929946939632390144, 1799553396722, 929946939632390144, 68, 1799553396722, 92, 0, 1, 0, 299, 'DELETED', 'customer', NULL, NULL, '\x002a00000001000001a2fdbe2522000000000000000000000001a2fdbdaff2093132372e302e302e3100', '\x020000000000010000000000164d65737361676544656475706c69636174696f6e49640000000c373236353636373536653634', '\x726566756e64'),
	(1799553396722, 929946939959545856, 1799553396722, 929946939959545856, 68, 1799553396722, 92, 0, 1, 0, 302, 'DELETED', 'customer', NULL, NULL, '\x002a00000001000001a2fdbe2522000000000000000000000001a2fdbdaff2093132372e302e302e3100', '\x020000000000010000000000164d65737361676544656475706c69636174696f6e49640000000e3666373236343635373232303332', '\x6f726465722032'),
	(1799553396722, 929946940139900928, 1799553396722, 929946940139900928, 68, 1799553396722, 92, 0, 1, 0, 302, 'DELETED', 'customer', NULL, NULL, '\x002a00000001000001a2fdbe2522000000000000000000000001a2fdbdaff2093132372e302e302e3100', '\x020000000000010000000000164d65737361676544656475706c69636174696f6e49640000000e3666373236343635373232303333', '\x6f726465722033'),
	(1799553396722, 929946938407653376, 1799553396722, 929946938407653376, 68, 1799553396722, 92, 0, 1, 1, 302, 'DELETED', 'customer', NULL, NULL, '\x002a00000001000001a2fdbe2522000000000000000000000001a2fdbdaff2093132372e302e302e3100', '\x020000000000010000000000164d65737361676544656475706c69636174696f6e49640000000e3666373236343635373232303331', '\x6f726465722031'),
	(1799553396736, 929946944099323904, 1799553396736, 0, 69, 1799553396736, 93, 0, 1, 0, 248, 'DELETED', NULL, NULL, NULL, '\x002a00000001000001a2fdbe2530000000000000000000000001a2fdbdb000093132372e302e302e3100', NULL, '\x726566756e64'),
	(1799553396736, 929946944585863168, 1799553396736, 0, 69, 1799553396736, 93, 0, 1, 0, 249, 'DELETED', NULL, NULL, NULL, '\x002a00000001000001a2fdbe2530000000000000000000000001a2fdbdb000093132372e302e302e3100', NULL, '\x6f726465722032'),
	(1799553396736, 929946945361809408, 1799553396736, 0, 69, 1799553396736, 93, 0, 1, 0, 249, 'DELETED', NULL, NULL, NULL, '\x002a00000001000001a2fdbe2530000000000000000000000001a2fdbdb000093132372e302e302e3100', NULL, '\x6f726465722033'),
	(1799553396736, 929946943407263744, 1799553396736, 0, 69, 1799553396736, 93, 0, 1, 1, 249, 'DELETED', NULL, NULL, NULL, '\x002a00000001000001a2fdbe2530000000000000000000000001a2fdbdb000093132372e302e302e3100', NULL, '\x6f726465722031'),
	(1799553396736, 929946949237346304, 1799553396736, 908151317614592, 70, 1799553396736, 96, 0, 1, 0, 248, 'DELETED', 'customer', NULL, NULL, '\x002a00000001000001a2fdbe2530000000000000000000000001a2fdbdb000093132372e302e302e3100', NULL, '\x726566756e64'),
	(1799553396736, 929946949778411520, 1799553396736, 908151318142976, 70, 1799553396736, 96, 0, 1, 0, 249, 'DELETED', 'customer', NULL, NULL, '\x002a00000001000001a2fdbe2530000000000000000000000001a2fdbdb000093132372e302e302e3100', NULL, '\x6f726465722032'),
	(1799553396736, 929946950487248896, 1799553396736, 908151318835200, 70, 1799553396736, 96, 0, 1, 0, 249, 'DELETED', 'customer', NULL, NULL, '\x002a00000001000001a2fdbe2530000000000000000000000001a2fdbdb000093132372e302e302e3100', NULL, '\x6f726465722033'),
	(1799553396736, 929946948067135488, 1799553396736, 908151316471808, 70, 1799553396736, 96, 0, 1, 1, 249, 'DELETED', 'customer', NULL, NULL, '\x002a00000001000001a2fdbe2530000000000000000000000001a2fdbdb000093132372e302e302e3100', NULL, '\x6f726465722031'),
	(1799553396633, 929946953679114240, 1799553396633, 0, 71, 1799553396633, 97, 8, 1, 0, 248, 'DELETED', NULL, NULL, NULL, '\x002a00000001000001a2fdbe24c9000000000000000000000001a2fdbdaf99093132372e302e302e3100', NULL, '\x726566756e64'),
	(1799553396633, 929946953964326912, 1799553396633, 0, 71, 1799553396633, 97, 8, 1, 0, 249, 'DELETED', NULL, NULL, NULL, '\x002a00000001000001a2fdbe24c9000000000000000000000001a2fdbdaf99093132372e302e302e3100', NULL, '\x6f726465722032'),
	(1799553396633, 929946954333425664, 1799553396633, 0, 71, 1799553396633, 97, 8, 1, 0, 249, 'DELETED', NULL, NULL, NULL, '\x002a00000001000001a2fdbe24c9000000000000000000000001a2fdbdaf99093132372e302e302e3100', NULL, '\x6f726465722033'),
	(1799553396633, 929946953410678784, 1799553396633, 0, 71, 1799553396633, 97, 8, 1, 1, 249, 'DELETED', NULL, NULL, NULL, '\x002a00000001000001a2fdbe24c9000000000000000000000001a2fdbdaf99093132372e302e302e3100', NULL, '\x6f726465722031'),
	(1799553396633, 929946959572111360, 1799553396633, 929946959572111360, 72, 1799553396633, 98, 0, 1, 0, 287, 'DELETED', 'customer', NULL, NULL, '\x002a00000001000001a2fdbe24c9000000000000000000000001a2fdbdaf99093132372e302e302e3100', '\x0200000000000100000000000e4d65737361676547726f7570496400000008637573746f6d6572', '\x726566756e64'),
	(1799553396633, 929946959970570240, 1799553396633, 929946959970570240, 72, 1799553396633, 98, 0, 1, 0, 288, 'DELETED', 'customer', NULL, NULL, '\x002a00000001000001a2fdbe24c9000000000000000000000001a2fdbdaf99093132372e302e302e3100', '\x0200000000000100000000000e4d65737361676547726f7570496400000008637573746f6d6572', '\x6f726465722032'),
	(1799553396633, 929946960259977216, 1799553396633, 929946960259977216, 72, 1799553396633, 98, 0, 1, 0, 288, 'DELETED', 'customer', NULL, NULL, '\x002a00000001000001a2fdbe24c9000000000000000000000001a2fdbdaf99093132372e302e302e3100', '\x0200000000000100000000000e4d65737361676547726f7570496400000008637573746f6d6572', '\x6f726465722033'),
	(1799553396633, 929946958330597376, 1799553396633, 929946958330597376, 72, 1799553396633, 98, 0, 1, 1, 288, 'DELETED', 'customer', NULL, NULL, '\x002a00000001000001a2fdbe24c9000000000000000000000001a2fdbdaf99093132372e302e302e3100', '\x0200000000000100000000000e4d65737361676547726f7570496400000008637573746f6d6572', '\x6f726465722031');
INSERT INTO public.bulk_message VALUES
	('21551812-4465-4eb2-a049-022ff492b989', 0, '{-1,-1,-1}', '{1799553396722,1799553396722,1799553396722}', '{929946826692366336,929946826889498624,929946826990161920}', '{0,0,0}', '{"","",""}', '{1799553396723,1799553396723,1799553396723}'),
	('fe89464b-30d7-4fdc-9930-d82b9a447a77', 0, '{1,0}', '{1799553396722,1799553396722}', '{929946833336143872,929946836049858560}', '{929946833336143872,929946833336143872}', '{929946833336143872,929946833336143872}', '{0,0}'),
	('c53812db-419c-4cd9-92c5-3488e60dc4d1', 0, '{1,0}', '{1799553396722,1799553396722}', '{929946839313027072,929946840952999936}', '{929946839313027072,929946839313027072}', '{929946839313027072,929946839313027072}', '{0,0}'),
	('f13232f4-ac7e-4e50-a22e-3d6fe0f72e4f', 0, '{1,0}', '{1799553396736,1799553396736}', '{929946842978848768,929946844623015936}', '{929946842978848768,929946842978848768}', '{929946842978848768,929946842978848768}', '{0,0}'),
	('c28b2489-bc4c-4da3-945d-b18639eb5318', 0, '{1,0}', '{1799553396736,1799553396736}', '{929946846996992000,929946848783765504}', '{908151217770496,908151217770496}', '{929946846996992000,929946846996992000}', '{0,0}'),
	('bf1cf67d-c714-48ad-a98b-0269c9524fd8', 0, '{1,0}', '{1799553396633,1799553396633}', '{929946851401011200,929946852411838464}', '{929946851401011200,929946851401011200}', '{929946851401011200,929946851401011200}', '{0,0}'),
	('397f6d50-a70d-4e68-b4ba-99e60af78cb1', 0, '{1,0}', '{1799553396633,1799553396633}', '{929946853577854976,929946854571905024}', '{929946853577854976,929946853577854976}', '{929946853577854976,929946853577854976}', '{0,0}'),
	('3232a0ee-3fe8-4b67-bb45-e78c027d9c81', 0, '{-1,0}', '{1799553396722,1799553396722}', '{929946893000118272,929946893952225280}', '{0,0}', '{"",""}', '{1799553396723,0}'),
	('b8beb8b7-1ffe-4adb-9a04-e21f5226249d', 0, '{0,0}', '{1799553396722,1799553396722}', '{929946894543622144,929946895021772800}', '{929946894543622144,929946895021772800}', '{retried,wrong}', '{1799553396723,0}'),
	('df28fdcd-70ac-4bde-8d07-9de9ffd278c8', 0, '{0,0}', '{1799553396736,1799553396736}', '{929946896535916544,929946897576103936}', '{0,0}', '{"",""}', '{1799553396737,0}'),
	('7dffec7a-5dba-4c24-b31d-7bc234e83080', 0, '{0,0}', '{1799553396736,1799553396736}', '{929946898888921088,929946900205932544}', '{908151268446208,908151269732352}', '{retried,wrong}', '{1799553396737,0}'),
	('b8e44f35-da11-4d9a-bd89-b035a5e769a1', 0, '{8,8}', '{1799553396633,1799553396633}', '{929946901040599040,929946901619412992}', '{0,0}', '{"",""}', '{1799553396634,0}'),
	('91eff4cf-0722-4d26-83d4-c16c07f11406', 0, '{0,0}', '{1799553396633,1799553396633}', '{929946902143700992,929946902928035840}', '{929946902143700992,929946902928035840}', '{retried,wrong}', '{1799553396634,0}'),
	('1eba7774-95bb-4823-9064-e3f2063208f9', 0, '{0,0}', '{1799553396722,1799553396722}', '{929946904735780864,929946905020993536}', '{0,0}', '{"",""}', '{0,0}'),
	('31b403d7-db9c-422c-b093-18a1172e0f97', 0, '{0,0,0}', '{1799553396722,1799553396722,1799553396722}', '{929946904836444160,929946904966467584,929946905079713792}', '{0,0,0}', '{"","",""}', '{0,0,0}'),
	('3722bb72-c464-49f9-a673-5e9394b4aa12', 0, '{0,0}', '{1799553396722,1799553396722}', '{929946910179987456,929946910402285568}', '{929946910179987456,929946910402285568}', '{customer,customer}', '{0,0}'),
	('115ca800-64d1-4847-b4ea-742110fba343', 0, '{0,0,0}', '{1799553396722,1799553396722,1799553396722}', '{929946910242902016,929946910347759616,929946910452617216}', '{929946910242902016,929946910347759616,929946910452617216}', '{customer,customer,customer}', '{0,0,0}'),
	('db036f6f-c7ec-4100-b236-9d6e609a827b', 0, '{0,0}', '{1799553396736,1799553396736}', '{929946914844053504,929946915401895936}', '{0,0}', '{"",""}', '{0,0}'),
	('734f1e61-022e-4d65-8b9a-5c4e38b97a0d', 0, '{0,0,0}', '{1799553396736,1799553396736,1799553396736}', '{929946914961494016,929946915292844032,929946915515142144}', '{0,0,0}', '{"","",""}', '{0,0,0}'),
	('e4d11263-30b8-48a5-80d8-e4c6cc353dac', 0, '{0,0}', '{1799553396736,1799553396736}', '{929946919935938560,929946920674136064}', '{908151288999936,908151289720832}', '{customer,customer}', '{0,0}'),
	('df408e2d-f726-40f1-8e31-2a394a0e38ca', 0, '{8,8}', '{1799553396633,1799553396633}', '{929946924293820416,929946924654530560}', '{0,0}', '{"",""}', '{0,0}'),
	('2a1fa89b-6ea9-4be9-9ab1-626a99101b18', 0, '{8,8,8}', '{1799553396633,1799553396633,1799553396633}', '{929946924386095104,929946924570644480,929946924725833728}', '{0,0,0}', '{"","",""}', '{0,0,0}'),
	('a51a65d8-f704-472a-8aae-47fd00213d13', 0, '{0,0}', '{1799553396633,1799553396633}', '{929946929083715584,929946929545089024}', '{929946929083715584,929946929545089024}', '{customer,customer}', '{0,0}'),
	('f450db76-e4bf-441d-91e4-3f4e878ec52f', 0, '{0,0,0}', '{1799553396633,1799553396633,1799553396633}', '{929946929196961792,929946929444425728,929946929649946624}', '{929946929196961792,929946929444425728,929946929649946624}', '{customer,customer,customer}', '{0,0,0}'),
	('774046ca-65a3-4793-bd4a-d8bfceaecc77', 0, '{0,0,0}', '{1799553396736,1799553396736,1799553396736}', '{929946948067135488,929946949778411520,929946950487248896}', '{908151316471808,908151318142976,908151318835200}', '{929946948067135488,929946949778411520,929946950487248896}', '{0,0,0}'),
	('37ea1637-c7cd-439b-b4b3-0ca7019386e8', 0, '{0,0,0}', '{1799553396736,1799553396736,1799553396736}', '{929946920112099328,929946920460226560,929946920850296832}', '{908151289171968,908151289511936,908151289892864}', '{customer,customer,customer}', '{0,0,0}'),
	('c8b82132-a9f9-4303-8004-d5af707e756a', 0, '{0,0,0}', '{1799553396722,1799553396722,1799553396722}', '{929946934750220288,929946935245148160,929946935601664000}', '{929946934750220288,929946935245148160,929946935601664000}', '{929946934750220288,929946935245148160,929946935601664000}', '{0,0,0}'),
	('1199f385-ddf1-4466-a855-9fd39cbc0fd4', 0, '{0,0,0}', '{1799553396722,1799553396722,1799553396722}', '{929946938407653376,929946939959545856,929946940139900928}', '{929946938407653376,929946939959545856,929946940139900928}', '{929946938407653376,929946939959545856,929946940139900928}', '{0,0,0}'),
	('9d277e7b-e8a5-469c-bf57-4f61f096bfad', 0, '{0,0,0}', '{1799553396736,1799553396736,1799553396736}', '{929946943407263744,929946944585863168,929946945361809408}', '{929946943407263744,929946944585863168,929946945361809408}', '{929946943407263744,929946944585863168,929946945361809408}', '{0,0,0}'),
	('7e02cc40-0cf5-4fe9-a01f-18dedae759f3', 0, '{0,0,0}', '{1799553396633,1799553396633,1799553396633}', '{929946953410678784,929946953964326912,929946954333425664}', '{929946953410678784,929946953964326912,929946954333425664}', '{929946953410678784,929946953964326912,929946954333425664}', '{0,0,0}'),
	('f591e5f4-36c9-478f-acc7-89e28ff13c35', 0, '{0,0,0}', '{1799553396633,1799553396633,1799553396633}', '{929946958330597376,929946959970570240,929946960259977216}', '{929946958330597376,929946959970570240,929946960259977216}', '{929946958330597376,929946959970570240,929946960259977216}', '{0,0,0}');
INSERT INTO public.bulk_task VALUES
	('bf1cf67d-c714-48ad-a98b-0269c9524fd8', 34, 'ALIBABA', '1234567890123456', 'cn-local', 'archived', 'primary', 'SELECT', NULL, 'SELECTED', '2027-01-10 03:56:47.378+00', '2027-01-10 03:56:47.414+00', 2, 0, 0, 0, '', '{"api": "MNS", "state": "archived", "search": "retried", "account": "default"}', NULL),
	('21551812-4465-4eb2-a049-022ff492b989', 28, 'AWS', '000000000000', 'us-east-1', 'bulk-dead', 'primary', 'REDRIVE', 1, 'RUNNING', '2027-01-10 03:56:41.524+00', '2027-01-10 03:56:41.789+00', 3, 1, 0, 0, 'user=- address=127.0.0.1 queue=bulk-dead api=SQS account=000000000000 region=us-east-1 group=primary filter=all', '{}', NULL),
	('492f1130-f046-4ade-a920-f0bc91c15024', 41, 'ALIBABA', '1234567890123456', 'cn-local', 'replayed-fifo', 'primary', 'REPLAY', NULL, 'COMPLETED', '2027-01-10 03:56:52.679+00', '2027-01-10 03:56:52.904+00', 2, 2, 0, 0, 'user=- address=127.0.0.1 queue=replayed-fifo api=MNS account=1234567890123456 region=cn-local group=primary filter=state=archived', '{}', NULL),
	('fe89464b-30d7-4fdc-9930-d82b9a447a77', 30, 'AWS', '000000000000', 'us-east-1', 'archived', 'primary', 'SELECT', NULL, 'SELECTED', '2027-01-10 03:56:43.925+00', '2027-01-10 03:56:43.964+00', 2, 0, 0, 0, '', '{"api": "SQS", "state": "archived", "search": "retried", "account": "default"}', NULL),
	('397f6d50-a70d-4e68-b4ba-99e60af78cb1', 35, 'ALIBABA', '1234567890123456', 'cn-local', 'archived-fifo', 'primary', 'SELECT', NULL, 'SELECTED', '2027-01-10 03:56:48.131+00', '2027-01-10 03:56:48.157+00', 2, 0, 0, 0, '', '{"api": "MNS", "state": "archived", "search": "retried", "account": "default"}', NULL),
	('c53812db-419c-4cd9-92c5-3488e60dc4d1', 31, 'AWS', '000000000000', 'us-east-1', 'archived.fifo', 'primary', 'SELECT', NULL, 'SELECTED', '2027-01-10 03:56:44.771+00', '2027-01-10 03:56:44.805+00', 2, 0, 0, 0, '', '{"api": "SQS", "state": "archived", "search": "retried", "account": "default"}', NULL),
	('f13232f4-ac7e-4e50-a22e-3d6fe0f72e4f', 32, 'OCI', 'oc1', 'local', 'fd4io252he6bxgihxuvrxrlsqmwrsgiundftxkysegk6ju2mfthmyjskcca3', 'primary', 'SELECT', NULL, 'SELECTED', '2027-01-10 03:56:45.695+00', '2027-01-10 03:56:45.728+00', 2, 0, 0, 0, '', '{"api": "OCI", "state": "archived", "search": "retried", "account": "default"}', NULL),
	('c28b2489-bc4c-4da3-945d-b18639eb5318', 33, 'OCI', 'oc1', 'local', 'uyugkwlumg6pab6n5dg465ay5laywivj4nxvzhcht5gtjn5l25q4pbtc5hl3', 'primary', 'SELECT', NULL, 'SELECTED', '2027-01-10 03:56:46.81+00', '2027-01-10 03:56:46.85+00', 2, 0, 0, 0, '', '{"api": "OCI", "state": "archived", "search": "retried", "account": "default"}', NULL),
	('e3778cee-4a8c-4a64-9312-2d29e1dc20fb', 38, 'OCI', 'oc1', 'local', 'yqqjwtrz3rithsust3b7c3uyl6rrnzzkazic5py2lvakaamtxybd26yh2nqi', 'primary', 'REPLAY', NULL, 'COMPLETED', '2027-01-10 03:56:50.142+00', '2027-01-10 03:56:50.638+00', 2, 2, 0, 0, 'user=- address=127.0.0.1 queue=replayed api=OCI account=oc1 region=local group= filter=state=archived', '{}', NULL),
	('e9798171-4c8d-4233-8ad4-fb9b6d872eac', 36, 'AWS', '000000000000', 'us-east-1', 'replayed', 'primary', 'REPLAY', NULL, 'COMPLETED', '2027-01-10 03:56:48.771+00', '2027-01-10 03:56:48.915+00', 2, 2, 0, 0, 'user=- address=127.0.0.1 queue=replayed api=SQS account=000000000000 region=us-east-1 group=primary filter=state=archived', '{}', NULL),
	('87483c7b-9cad-4b2a-a4c7-fc1303664149', 37, 'AWS', '000000000000', 'us-east-1', 'replayed.fifo', 'primary', 'REPLAY', NULL, 'COMPLETED', '2027-01-10 03:56:49.269+00', '2027-01-10 03:56:49.554+00', 2, 2, 0, 0, 'user=- address=127.0.0.1 queue=replayed.fifo api=SQS account=000000000000 region=us-east-1 group=primary filter=state=archived', '{}', NULL),
	('7bbfd9ab-56b0-4e2b-a2a9-9de4f4be7bcc', 39, 'OCI', 'oc1', 'local', 'rs5v5syn3nim5aoqvkzghjzd7umuewf2iemjy47r5emuwtocftmgtve67yqu', 'primary', 'REPLAY', NULL, 'COMPLETED', '2027-01-10 03:56:51.192+00', '2027-01-10 03:56:51.727+00', 2, 2, 0, 0, 'user=- address=127.0.0.1 queue=replayed-fifo api=OCI account=oc1 region=local group= filter=state=archived', '{}', NULL),
	('6fb74dfa-db2c-49e4-ad7f-62437712e5a2', 40, 'ALIBABA', '1234567890123456', 'cn-local', 'replayed', 'primary', 'REPLAY', NULL, 'COMPLETED', '2027-01-10 03:56:51.975+00', '2027-01-10 03:56:52.287+00', 2, 2, 0, 0, 'user=- address=127.0.0.1 queue=replayed api=MNS account=1234567890123456 region=cn-local group=primary filter=state=archived', '{}', NULL),
	('3232a0ee-3fe8-4b67-bb45-e78c027d9c81', 55, 'AWS', '000000000000', 'us-east-1', 'selected', 'primary', 'SELECT', NULL, 'SELECTED', '2027-01-10 03:56:57.133+00', '2027-01-10 03:56:57.149+00', 2, 0, 0, 0, '', '{"api": "SQS", "search": "wrong", "account": "default"}', NULL),
	('b8beb8b7-1ffe-4adb-9a04-e21f5226249d', 56, 'AWS', '000000000000', 'us-east-1', 'selected.fifo', 'primary', 'SELECT', NULL, 'SELECTED', '2027-01-10 03:56:57.373+00', '2027-01-10 03:56:57.411+00', 2, 0, 0, 0, '', '{"api": "SQS", "search": "wrong", "account": "default"}', NULL),
	('7dffec7a-5dba-4c24-b31d-7bc234e83080', 58, 'OCI', 'oc1', 'local', 'hqoh3vs5vwi3daziitx7iwjtrxbo4tsmic36k7aiu2wgsyhl6ioyqwpwalwg', 'primary', 'SELECT', NULL, 'SELECTED', '2027-01-10 03:56:58.61+00', '2027-01-10 03:56:58.63+00', 2, 0, 0, 0, '', '{"api": "OCI", "search": "wrong", "account": "default"}', NULL),
	('df28fdcd-70ac-4bde-8d07-9de9ffd278c8', 57, 'OCI', 'oc1', 'local', 'jui7mgmpc7vacqjhifzfpif5zrlwbpyrrn4pl6otpxvnponjgolqqvbzwxyd', 'primary', 'SELECT', NULL, 'SELECTED', '2027-01-10 03:56:58.009+00', '2027-01-10 03:56:58.032+00', 2, 0, 0, 0, '', '{"api": "OCI", "search": "wrong", "account": "default"}', NULL),
	('91eff4cf-0722-4d26-83d4-c16c07f11406', 60, 'ALIBABA', '1234567890123456', 'cn-local', 'selected-fifo', 'primary', 'SELECT', NULL, 'SELECTED', '2027-01-10 03:56:59.257+00', '2027-01-10 03:56:59.285+00', 2, 0, 0, 0, '', '{"api": "MNS", "search": "wrong", "account": "default"}', NULL),
	('b8e44f35-da11-4d9a-bd89-b035a5e769a1', 59, 'ALIBABA', '1234567890123456', 'cn-local', 'selected', 'primary', 'SELECT', NULL, 'SELECTED', '2027-01-10 03:56:58.948+00', '2027-01-10 03:56:58.969+00', 2, 0, 0, 0, '', '{"api": "MNS", "search": "wrong", "account": "default"}', NULL),
	('31b403d7-db9c-422c-b093-18a1172e0f97', 61, 'AWS', '000000000000', 'us-east-1', 'cleaned', 'primary', 'DELETE', 1, 'RUNNING', '2027-01-10 03:57:00.495+00', '2027-01-10 03:57:00.878+00', 3, 1, 0, 0, 'user=- address=127.0.0.1 queue=cleaned api=SQS account=000000000000 region=us-east-1 group=primary filter=body.city=Oslo', '{}', NULL),
	('1eba7774-95bb-4823-9064-e3f2063208f9', 61, 'AWS', '000000000000', 'us-east-1', 'cleaned', 'primary', 'DELETE', NULL, 'COMPLETED', '2027-01-10 03:56:59.884+00', '2027-01-10 03:57:00.327+00', 2, 2, 0, 0, 'user=- address=127.0.0.1 queue=cleaned api=SQS account=000000000000 region=us-east-1 group=primary filter=search=bern', '{}', NULL),
	('3722bb72-c464-49f9-a673-5e9394b4aa12', 62, 'AWS', '000000000000', 'us-east-1', 'cleaned.fifo', 'primary', 'DELETE', NULL, 'COMPLETED', '2027-01-10 03:57:01.058+00', '2027-01-10 03:57:01.415+00', 2, 2, 0, 0, 'user=- address=127.0.0.1 queue=cleaned.fifo api=SQS account=000000000000 region=us-east-1 group=primary filter=search=bern', '{}', NULL),
	('115ca800-64d1-4847-b4ea-742110fba343', 62, 'AWS', '000000000000', 'us-east-1', 'cleaned.fifo', 'primary', 'DELETE', 1, 'RUNNING', '2027-01-10 03:57:01.487+00', '2027-01-10 03:57:01.981+00', 3, 1, 0, 0, 'user=- address=127.0.0.1 queue=cleaned.fifo api=SQS account=000000000000 region=us-east-1 group=primary filter=body.city=Oslo', '{}', NULL),
	('db036f6f-c7ec-4100-b236-9d6e609a827b', 63, 'OCI', 'oc1', 'local', '7cepczhbskicp2aoaqtvkwrsdg5gm5cu56lgm2isv2x22i4uriaqo356oat5', 'primary', 'DELETE', NULL, 'COMPLETED', '2027-01-10 03:57:02.254+00', '2027-01-10 03:57:02.539+00', 2, 2, 0, 0, 'user=- address=127.0.0.1 queue=cleaned api=OCI account=oc1 region=local group= filter=search=bern', '{}', NULL),
	('734f1e61-022e-4d65-8b9a-5c4e38b97a0d', 63, 'OCI', 'oc1', 'local', '7cepczhbskicp2aoaqtvkwrsdg5gm5cu56lgm2isv2x22i4uriaqo356oat5', 'primary', 'DELETE', 1, 'RUNNING', '2027-01-10 03:57:02.703+00', '2027-01-10 03:57:03.097+00', 3, 1, 0, 0, 'user=- address=127.0.0.1 queue=cleaned api=OCI account=oc1 region=local group= filter=body.city=Oslo', '{}', NULL),
	('e4d11263-30b8-48a5-80d8-e4c6cc353dac', 64, 'OCI', 'oc1', 'local', 'eemz434tsgg3kn7lamfhda674ryf2odrcknfsuwvpwc2sx6ajbluskaoepwj', 'primary', 'DELETE', NULL, 'COMPLETED', '2027-01-10 03:57:03.537+00', '2027-01-10 03:57:03.666+00', 2, 2, 0, 0, 'user=- address=127.0.0.1 queue=cleaned-fifo api=OCI account=oc1 region=local group= filter=search=bern', '{}', NULL),
	('2a1fa89b-6ea9-4be9-9ab1-626a99101b18', 65, 'ALIBABA', '1234567890123456', 'cn-local', 'cleaned', 'primary', 'DELETE', 1, 'RUNNING', '2027-01-10 03:57:04.886+00', '2027-01-10 03:57:05.319+00', 3, 1, 0, 0, 'user=- address=127.0.0.1 queue=cleaned api=MNS account=1234567890123456 region=cn-local group=primary filter=body.city=Oslo', '{}', NULL),
	('37ea1637-c7cd-439b-b4b3-0ca7019386e8', 64, 'OCI', 'oc1', 'local', 'eemz434tsgg3kn7lamfhda674ryf2odrcknfsuwvpwc2sx6ajbluskaoepwj', 'primary', 'DELETE', 1, 'RUNNING', '2027-01-10 03:57:03.759+00', '2027-01-10 03:57:04.233+00', 3, 1, 0, 0, 'user=- address=127.0.0.1 queue=cleaned-fifo api=OCI account=oc1 region=local group= filter=body.city=Oslo', '{}', NULL),
	('df408e2d-f726-40f1-8e31-2a394a0e38ca', 65, 'ALIBABA', '1234567890123456', 'cn-local', 'cleaned', 'primary', 'DELETE', NULL, 'COMPLETED', '2027-01-10 03:57:04.463+00', '2027-01-10 03:57:04.769+00', 2, 2, 0, 0, 'user=- address=127.0.0.1 queue=cleaned api=MNS account=1234567890123456 region=cn-local group=primary filter=search=bern', '{}', NULL),
	('a51a65d8-f704-472a-8aae-47fd00213d13', 66, 'ALIBABA', '1234567890123456', 'cn-local', 'cleaned-fifo', 'primary', 'DELETE', NULL, 'COMPLETED', '2027-01-10 03:57:05.633+00', '2027-01-10 03:57:05.86+00', 2, 2, 0, 0, 'user=- address=127.0.0.1 queue=cleaned-fifo api=MNS account=1234567890123456 region=cn-local group=primary filter=search=bern', '{}', NULL),
	('c8b82132-a9f9-4303-8004-d5af707e756a', 67, 'AWS', '000000000000', 'us-east-1', 'replaying', 'primary', 'REPLAY', 1, 'RUNNING', '2027-01-10 03:57:07.159+00', '2027-01-10 03:57:07.568+00', 3, 1, 0, 0, 'user=- address=127.0.0.1 queue=replaying api=SQS account=000000000000 region=us-east-1 group=primary filter=search=order&state=archived', '{}', NULL),
	('f450db76-e4bf-441d-91e4-3f4e878ec52f', 66, 'ALIBABA', '1234567890123456', 'cn-local', 'cleaned-fifo', 'primary', 'DELETE', 1, 'RUNNING', '2027-01-10 03:57:05.993+00', '2027-01-10 03:57:06.417+00', 3, 1, 0, 0, 'user=- address=127.0.0.1 queue=cleaned-fifo api=MNS account=1234567890123456 region=cn-local group=primary filter=body.city=Oslo', '{}', NULL),
	('9d277e7b-e8a5-469c-bf57-4f61f096bfad', 69, 'OCI', 'oc1', 'local', 'sdh6b45ugpbcdeg33sou7ajlkcqxr5tynhsketd3jklrw2h4vssi6z7cg6xh', 'primary', 'REPLAY', 1, 'RUNNING', '2027-01-10 03:57:09.509+00', '2027-01-10 03:57:09.901+00', 3, 1, 0, 0, 'user=- address=127.0.0.1 queue=replaying api=OCI account=oc1 region=local group= filter=search=order&state=archived', '{}', NULL),
	('1199f385-ddf1-4466-a855-9fd39cbc0fd4', 68, 'AWS', '000000000000', 'us-east-1', 'replaying.fifo', 'primary', 'REPLAY', 1, 'RUNNING', '2027-01-10 03:57:08.164+00', '2027-01-10 03:57:08.736+00', 3, 1, 0, 0, 'user=- address=127.0.0.1 queue=replaying.fifo api=SQS account=000000000000 region=us-east-1 group=primary filter=search=order&state=archived', '{}', NULL),
	('f591e5f4-36c9-478f-acc7-89e28ff13c35', 72, 'ALIBABA', '1234567890123456', 'cn-local', 'replaying-fifo', 'primary', 'REPLAY', 1, 'RUNNING', '2027-01-10 03:57:12.967+00', '2027-01-10 03:57:13.585+00', 3, 1, 0, 0, 'user=- address=127.0.0.1 queue=replaying-fifo api=MNS account=1234567890123456 region=cn-local group=primary filter=search=order&state=archived', '{}', NULL),
	('774046ca-65a3-4793-bd4a-d8bfceaecc77', 70, 'OCI', 'oc1', 'local', 'alysnw36bzc5gn53vfopf6etvjcyex4elm72n3n2ztlzod55ttryysgdjupd', 'primary', 'REPLAY', 1, 'RUNNING', '2027-01-10 03:57:10.668+00', '2027-01-10 03:57:11.131+00', 3, 1, 0, 0, 'user=- address=127.0.0.1 queue=replaying-fifo api=OCI account=oc1 region=local group= filter=search=order&state=archived', '{}', NULL),
	('7e02cc40-0cf5-4fe9-a01f-18dedae759f3', 71, 'ALIBABA', '1234567890123456', 'cn-local', 'replaying', 'primary', 'REPLAY', 1, 'RUNNING', '2027-01-10 03:57:11.626+00', '2027-01-10 03:57:12.379+00', 3, 1, 0, 0, 'user=- address=127.0.0.1 queue=replaying api=MNS account=1234567890123456 region=cn-local group=primary filter=search=order&state=archived', '{}', NULL);
INSERT INTO public.change_counter VALUES
	(2, 0),
	(3, 0),
	(4, 0),
	(5, 0),
	(6, 0),
	(7, 0),
	(8, 0),
	(9, 0),
	(10, 0),
	(11, 0),
	(12, 0),
	(13, 0),
	(14, 0),
	(15, 0),
	(16, 0),
	(17, 0),
	(18, 0),
	(19, 0),
	(20, 0),
	(21, 0),
	(22, 0),
	(23, 0),
	(24, 0),
	(25, 0),
	(26, 0),
	(27, 0),
	(28, 0),
	(29, 0),
	(30, 0),
	(31, 0),
	(32, 0),
	(1, 179);
INSERT INTO public.clock_lead VALUES
	(1, 1799553435339, 0);
INSERT INTO public.cluster VALUES
	(1, 1, '\xbbebb50648666120840382bcfa6fb7abccf1386676448ff3ed32dac39b4c2921');
INSERT INTO public.cluster_secret VALUES
	('push-key-2048', '\x308209e00201033082098a06092a864886f70d010701a082097b0482097730820973308205aa06092a864886f70d010701a082059b04820597308205933082058f060b2a864886f70d010c0a0102a08205403082053c306606092a864886f70d01050d3059303806092a864886f70d01050c302b041490a28b59bd3b9453fb1f3f6e46abca5bf7a0b6f602022710020120300c06082a864886f70d02090500301d060960864801650304012a0410fe62a0b3af41807926bde1603d98d4e5048204d020975b8d4db09e361233318a90d281a723f69170db9f58868bb8570a94fff53d3f341a7588f47b08a8c3746552ccf76b4de29505d7f28e9936dca5cb3f88cb67d9904911d85c7af8cdc2631d054d0ea811f783d5dcdc6a12d2fd37d37921b7e5acd51573e4c6522401b53230433410db7b67241067891c629de92e174836b0525c57972e717916f925509050f422b7317edff817bea75dfdb35cbd7bb9238f0004afccd5b44845ea2cecea1aa16a11675606326580da9cf78dfe2dc6c2430cdf7d611b99349dec7190bf4c9f994de3d30b7df995ae8919644841eb1888770ef365750021cf32ac32e6276efcf374e0a4a317937cd69b0b3d87ccd425598928e6474fa919b124a4cf9fcd1f8299040c3b2dc0cfaa16c8252f3d26f1a5e9ad9bb7e2b6f3485fc06b1044e348438c0f21db46d35f08c51ea7c2b4dd2fbdcbcf0465e6223f8f6040b293bceedf62d3cdf2d6e089cc2407904545c4f0e62d77cf7be1fc1eda24de1830928cf41a0fcf6b2144fb4f6fc774b3be3c09ff5dbe92fcb74da548868c46c48038b73d297b1ef17576cbbfa20e74641bf3c8a2fa5a9cb4c7a33015606be45f417d63d8a6f833ef031716b02d46cbd7d17492bff0d21b1da3b6a3d7a31f82e8350373bccd4bfde9f262a3c5f04c74988570f295002c7afcef8ef576c2a23cd77f75b1fecb0a3696f6188c4d1f20523873682af14e02fef761cb4534b520a681aa35f72e45fbe9076fac7ecaca63efdadbd28ecdb2dc3782d126d1568e6f7c7f7719e5462416cac66e5ec0fa411093beef080b582c8b14bbdfa4446ccb9df086b5073c230a0d11c7348fe7a8b9081e7a2e3eeca5fb98bcb2a88395e43f32a0c38be244ebf8a3d5b2be5a395ed4cb3a2b02077c1fbcfc940d6151d99caa3e227ce71349d08ccba272c5d4c82be868c121ee811f0a4523980f607294375631da35562aaffd93e84e259b3911a0afda00bb152929d9dc71d6691d11f442b51b1cc0a222898e738933476120c63e0068559cd3d146c7c8e75882ad9012ddb62825961b4627937ab15d9612d0e342ad92bbdc960c8f01e36b51bebdc40b6b0b9b9d13938690cb1cd6a8a9cf30847685a77278d4b838bdaace16c6e7f437807124f1be378e00f513c09d4938ab2a70efdeb46c5a8f314e772a2faa37f873c969655849338fcd5b1ae8381cf3ae9f144e9c15f08cdcad8eb7436f869a136193eab1812d3c2800419c44abbdb03bf9c32ddd223eebee87c34023eb9586932af18e2cf5c7e5c202a72f2d089a26d12a321292d48d8cb032b5b9152c7f94661896f0ae5f4ef301869634bcbb362e602dd9e008a4e3a90193e42738a5adfb18d0edae3f37cb932ac5aa1e4d8e58b0272fc88b61e712748e1198052e4068b0227b439f24671116174395660d6b26b83d43d570f9352abc2f29267c1753369a0e09634779ef058091d2f546497d714fc626e8a61dd010c0ef39fbd28d0797e16f82e0d4ee1519a88a94857da3c4e1296632ee2c58585031409e39c3a2e1f39defcd449fea28a1348c5cfadf04b162c6dfc86d7002328c8b4e4180c266bb83a5a47c1dfb234f610e2eb80fc15b849faf6f73ca6b3367693173e81eaff55be6631014c9709c00ae09397b11c88414ff5c91445eede5ca33d5ce087d902550ec3d870bb0ffe3694953eb730151efdb2fc4c3f348ff5a071313eafa8c38854acde9f9478e1c44da807b7c075d72501997079f313c301706092a864886f70d010914310a1e080070007500730068302106092a864886f70d0109153114041254696d652031373939353533333839343736308203c106092a864886f70d010706a08203b2308203ae020100308203a706092a864886f70d010701306606092a864886f70d01050d3059303806092a864886f70d01050c302b04144c5f01fc8630ee0ff8a8c84f0d40fcfaaae1cf5502022710020120300c06082a864886f70d02090500301d060960864801650304012a04107c0c0e98f2f76ac9a50e82bed88dafa4808203308664113398bee24f756a926f67f8b3fbe90b20d4e86462d8bb15ae40eca9f968fd0dbcd1dbde76e62acbbf5cb450fe9b54769b219230be5c3958447b4adeb6b31b4f35ab374421292ff893c65aeecff7b99c3b60742fcef0d2d564570c21ce12bea4dd8da0492142eb1e73c23b8985196d1a463034aafdb942150abccf33c5892a5630348da5c6df3d45b7bc210a8efc81603552ad546979381f8b7e5997bc35c8b836958dd0d5f388795a545a018c364b03aa5f1b37bc7b147c5e28e66017b71e0da9a0dc7d9a78804df10f51de0275c066dc79f508c375f7335889f5b2271eeed81adcc4f77ad78f106581775cf7aa69b4d8554e1c9e4fb7f379e4111bf84ffab7e15ae78c7eeb490b839dad434188110da7bb41442e8c68e630afa70956f87b0209ee94408757715f5beed802c85defc1e3c48e26a8b7f2c0d5433e2528dd1e89b55ee806f02bc22e803d1143f6abe16a66d9b23cb6af6f5082b62846bdbbfd73fba0d6ae61c6745364de307a9e18c7bc816f147284e07e5e4d215438fb34c596d871492428847e841763e7ecc7e8ff5aef79d30985cfaf00177df514492c6ed9fdb6520790f8aebeee1621afa6234c7054dc51abd9877d1cb124e1815fb29955af9a2c2e3ef3267d3238fec39248c10c61dbfbd83623f47208d232a8f2c0459ff694d3f0e7fb5dd47987a3ac125b65d150c26ef5a8cd29dc3eb04c99859dc068b6542963f9347434caf22fb26ef35efd2865aa637046313c77629dc3332a49271123474e06016a7acf51155c4a92da933a0c538764f210eb899d8be9ad29e8bd5d8779e031be6b210f647374ff935da8f559af248aa2a33eaf2c444650e1eb12fd3bf19a9713a827d96de6249ff77bc74005ca446fe36a1b0d1c4b226d0690514d5be230e13758f1756964b465bd5723039af94b27e3854783724fcba33b78326c979caa3c9c7829f9d0c65064b4e18ddb8edd0ff0f19812e84c9268e6eaf9d0a54b10023b64916c5d028358aeca53026f7314d5fd47543abae27f8e4e3a4ccaf896fbe83ee1939c134b430702fd88af7147be21dd047968099974347e07e440565e6102a8e899264eff8957f0644cd183c4245898461a6c27f0ce866454210ce258e71448629a2164e7f76045b8304d3031300d060960864801650304020105000420fa0352a90f470c77e036ddae2f2348a67beb22cfa4c562502ee9bc7bdc500e850414a596ba0b41a0e98ee29872631759e7e4310e490902022710');
INSERT INTO public.consumer_group VALUES
	(1, 1, 'primary', NULL, true, NULL, NULL, '{}', '{}', '2027-01-10 03:56:26.693+00', '2027-01-10 03:56:26.693+00', 0, NULL),
	(2, 2, 'primary', NULL, true, NULL, NULL, '{}', '{}', '2027-01-10 03:56:26.836+00', '2027-01-10 03:56:26.836+00', 0, NULL),
	(3, 3, 'primary', NULL, true, NULL, NULL, '{}', '{}', '2027-01-10 03:56:27.123+00', '2027-01-10 03:56:27.123+00', 0, NULL),
	(4, 3, 'primary-dlq', 'primary', false, NULL, NULL, '{}', '{}', '2027-01-10 03:56:27.123+00', '2027-01-10 03:56:27.123+00', 0, NULL),
	(5, 4, 'primary-dlq', 'primary', false, NULL, NULL, '{}', '{}', '2027-01-10 03:56:27.192+00', '2027-01-10 03:56:27.192+00', 0, NULL),
	(6, 4, 'primary', NULL, true, NULL, NULL, '{}', '{}', '2027-01-10 03:56:27.192+00', '2027-01-10 03:56:27.192+00', 0, NULL),
	(7, 5, 'primary', NULL, true, NULL, NULL, '{}', '{}', '2027-01-10 03:56:27.235+00', '2027-01-10 03:56:27.235+00', 0, NULL),
	(8, 6, 'primary', NULL, true, NULL, NULL, '{}', '{}', '2027-01-10 03:56:27.264+00', '2027-01-10 03:56:27.264+00', 0, NULL),
	(9, 7, 'primary', NULL, true, NULL, NULL, '{}', '{}', '2027-01-10 03:56:28.633+00', '2027-01-10 03:56:28.633+00', 0, NULL),
	(10, 8, 'primary', NULL, true, NULL, NULL, '{}', '{}', '2027-01-10 03:56:28.633+00', '2027-01-10 03:56:28.633+00', 0, NULL),
	(11, 9, 'primary', NULL, true, NULL, NULL, '{}', '{}', '2027-01-10 03:56:32.633+00', '2027-01-10 03:56:32.633+00', 0, NULL),
	(12, 10, 'primary', NULL, true, NULL, NULL, '{}', '{}', '2027-01-10 03:56:32.633+00', '2027-01-10 03:56:32.633+00', 0, NULL),
	(13, 11, 'primary', NULL, true, NULL, NULL, '{}', '{}', '2027-01-10 03:56:36.722+00', '2027-01-10 03:56:36.722+00', 0, NULL),
	(14, 12, 'primary', NULL, true, NULL, NULL, '{}', '{}', '2027-01-10 03:56:36.722+00', '2027-01-10 03:56:36.722+00', 0, NULL),
	(15, 13, 'primary', NULL, true, NULL, NULL, '{}', '{}', '2027-01-10 03:56:36.722+00', '2027-01-10 03:56:36.722+00', 0, NULL),
	(16, 14, 'primary', NULL, true, NULL, NULL, '{}', '{}', '2027-01-10 03:56:36.722+00', '2027-01-10 03:56:36.722+00', 0, NULL),
	(17, 15, 'primary', NULL, true, NULL, NULL, '{}', '{}', '2027-01-10 03:56:36.722+00', '2027-01-10 03:56:36.722+00', 0, NULL),
	(18, 16, 'primary', NULL, true, NULL, NULL, '{"etag": "f72fd351-517a-4d3e-9964-557386751e8f", "createdBy": "ocid1.queueworkrequest.oc1.local.be4eomuwakpco22aengto56epjrv3u2cd6ycg2gmssg52drk6l36wfkrpqfk", "lifecycle": "CREATING 0", "displayName": "Primary Consumer Group", "timeCreated": "1799553396736", "timeUpdated": "1799553396736"}', '{}', '2027-01-10 03:56:36.736+00', '2027-01-10 03:56:36.736+00', 0, NULL),
	(19, 16, 'primary-dlq', 'primary', false, NULL, NULL, '{}', '{}', '2027-01-10 03:56:36.736+00', '2027-01-10 03:56:36.736+00', 0, NULL),
	(20, 17, 'primary', NULL, true, NULL, NULL, '{}', '{}', '2027-01-10 03:56:36.736+00', '2027-01-10 03:56:36.736+00', 0, NULL),
	(21, 17, 'primary-dlq', 'primary', false, NULL, NULL, '{}', '{}', '2027-01-10 03:56:36.736+00', '2027-01-10 03:56:36.736+00', 0, NULL),
	(22, 16, 'pt4m5ho6wgihwa5p65oagy3pufnllpwrnzqdin2caoj2feuxnxqy4hisgleb', NULL, true, ':kind = "order"', NULL, '{"etag": "2349e9ee-7d40-4236-964d-66c4c963d151", "createdBy": "ocid1.queueworkrequest.oc1.local.6b2bavztjgmzts3grye2nye2gegxmrsyk4ab7vhskj4ff2t5dc6gbyl7dyrs", "lifecycle": "CREATING 0", "displayName": "review", "timeCreated": "1799553396736", "timeUpdated": "1799553396736"}', '{}', '2027-01-10 03:56:36.736+00', '2027-01-10 03:56:36.736+00', 0, NULL),
	(23, 16, 'pt4m5ho6wgihwa5p65oagy3pufnllpwrnzqdin2caoj2feuxnxqy4hisgleb-dlq', 'pt4m5ho6wgihwa5p65oagy3pufnllpwrnzqdin2caoj2feuxnxqy4hisgleb', false, NULL, NULL, '{}', '{}', '2027-01-10 03:56:36.736+00', '2027-01-10 03:56:36.736+00', 0, NULL),
	(26, 19, 'primary', NULL, true, NULL, NULL, '{}', '{}', '2027-01-10 03:56:40.22+00', '2027-01-10 03:56:40.22+00', 0, NULL),
	(27, 20, 'primary', NULL, true, NULL, NULL, '{}', '{}', '2027-01-10 03:56:40.233+00', '2027-01-10 03:56:40.233+00', 0, NULL),
	(28, 21, 'primary', NULL, true, NULL, NULL, '{}', '{}', '2027-01-10 03:56:40.316+00', '2027-01-10 03:56:40.316+00', 0, NULL),
	(29, 21, 'primary-dlq', 'primary', false, NULL, NULL, '{}', '{}', '2027-01-10 03:56:40.316+00', '2027-01-10 03:56:40.316+00', 0, NULL),
	(30, 22, 'primary-dlq', 'primary', false, NULL, NULL, '{}', '{}', '2027-01-10 03:56:40.33+00', '2027-01-10 03:56:40.33+00', 0, NULL),
	(31, 22, 'primary', NULL, true, NULL, NULL, '{}', '{}', '2027-01-10 03:56:40.33+00', '2027-01-10 03:56:40.33+00', 0, NULL),
	(32, 23, 'primary', NULL, true, NULL, NULL, '{}', '{}', '2027-01-10 03:56:40.348+00', '2027-01-10 03:56:40.348+00', 0, NULL),
	(33, 24, 'primary', NULL, true, NULL, NULL, '{}', '{}', '2027-01-10 03:56:40.357+00', '2027-01-10 03:56:40.357+00', 0, NULL),
	(34, 25, 'primary', NULL, true, NULL, NULL, '{}', '{}', '2027-01-10 03:56:40.48+00', '2027-01-10 03:56:40.48+00', 0, NULL),
	(35, 26, 'primary', NULL, true, NULL, NULL, '{}', '{}', '2027-01-10 03:56:36.722+00', '2027-01-10 03:56:36.722+00', 0, NULL),
	(36, 27, 'primary', NULL, true, NULL, NULL, '{}', '{}', '2027-01-10 03:56:36.722+00', '2027-01-10 03:56:36.722+00', 0, NULL),
	(37, 28, 'primary', NULL, true, NULL, NULL, '{}', '{}', '2027-01-10 03:56:36.722+00', '2027-01-10 03:56:36.722+00', 0, NULL),
	(38, 29, 'primary', NULL, true, NULL, NULL, '{}', '{}', '2027-01-10 03:56:36.722+00', '2027-01-10 03:56:36.722+00', 0, NULL),
	(39, 30, 'primary', NULL, true, NULL, NULL, '{}', '{}', '2027-01-10 03:56:36.722+00', '2027-01-10 03:56:36.722+00', 0, NULL),
	(40, 31, 'primary', NULL, true, NULL, NULL, '{}', '{}', '2027-01-10 03:56:36.722+00', '2027-01-10 03:56:36.722+00', 0, NULL),
	(41, 32, 'primary', NULL, true, NULL, NULL, '{}', '{}', '2027-01-10 03:56:36.736+00', '2027-01-10 03:56:36.736+00', 0, NULL),
	(42, 32, 'primary-dlq', 'primary', false, NULL, NULL, '{}', '{}', '2027-01-10 03:56:36.736+00', '2027-01-10 03:56:36.736+00', 0, NULL),
	(43, 33, 'primary', NULL, true, NULL, NULL, '{}', '{}', '2027-01-10 03:56:36.736+00', '2027-01-10 03:56:36.736+00', 0, NULL),
	(44, 33, 'primary-dlq', 'primary', false, NULL, NULL, '{}', '{}', '2027-01-10 03:56:36.736+00', '2027-01-10 03:56:36.736+00', 0, NULL),
	(45, 34, 'primary', NULL, true, NULL, NULL, '{}', '{}', '2027-01-10 03:56:36.633+00', '2027-01-10 03:56:36.633+00', 0, NULL),
	(46, 35, 'primary', NULL, true, NULL, NULL, '{}', '{}', '2027-01-10 03:56:36.633+00', '2027-01-10 03:56:36.633+00', 0, NULL),
	(47, 36, 'primary', NULL, true, NULL, NULL, '{}', '{}', '2027-01-10 03:56:36.722+00', '2027-01-10 03:56:36.722+00', 0, NULL),
	(48, 37, 'primary', NULL, true, NULL, NULL, '{}', '{}', '2027-01-10 03:56:36.722+00', '2027-01-10 03:56:36.722+00', 0, NULL),
	(49, 38, 'primary', NULL, true, NULL, NULL, '{}', '{}', '2027-01-10 03:56:36.736+00', '2027-01-10 03:56:36.736+00', 0, NULL),
	(50, 38, 'primary-dlq', 'primary', false, NULL, NULL, '{}', '{}', '2027-01-10 03:56:36.736+00', '2027-01-10 03:56:36.736+00', 0, NULL),
	(51, 39, 'primary', NULL, true, NULL, NULL, '{}', '{}', '2027-01-10 03:56:36.736+00', '2027-01-10 03:56:36.736+00', 0, NULL),
	(52, 39, 'primary-dlq', 'primary', false, NULL, NULL, '{}', '{}', '2027-01-10 03:56:36.736+00', '2027-01-10 03:56:36.736+00', 0, NULL),
	(53, 40, 'primary', NULL, true, NULL, NULL, '{}', '{}', '2027-01-10 03:56:36.633+00', '2027-01-10 03:56:36.633+00', 0, NULL),
	(54, 41, 'primary', NULL, true, NULL, NULL, '{}', '{}', '2027-01-10 03:56:36.633+00', '2027-01-10 03:56:36.633+00', 0, NULL),
	(55, 42, 'primary', NULL, true, NULL, NULL, '{}', '{}', '2027-01-10 03:56:36.722+00', '2027-01-10 03:56:36.722+00', 0, NULL),
	(56, 43, 'primary', NULL, true, NULL, NULL, '{}', '{}', '2027-01-10 03:56:36.722+00', '2027-01-10 03:56:36.722+00', 0, NULL),
	(57, 44, 'primary-dlq', 'primary', false, NULL, NULL, '{}', '{}', '2027-01-10 03:56:36.736+00', '2027-01-10 03:56:36.736+00', 0, NULL),
	(58, 44, 'primary', NULL, true, NULL, NULL, '{}', '{}', '2027-01-10 03:56:36.736+00', '2027-01-10 03:56:36.736+00', 0, NULL),
	(59, 45, 'primary-dlq', 'primary', false, NULL, NULL, '{}', '{}', '2027-01-10 03:56:36.736+00', '2027-01-10 03:56:36.736+00', 0, NULL),
	(60, 45, 'primary', NULL, true, NULL, NULL, '{}', '{}', '2027-01-10 03:56:36.736+00', '2027-01-10 03:56:36.736+00', 0, NULL),
	(61, 46, 'primary', NULL, true, NULL, NULL, '{}', '{}', '2027-01-10 03:56:36.633+00', '2027-01-10 03:56:36.633+00', 0, NULL),
	(62, 47, 'primary', NULL, true, NULL, NULL, '{}', '{}', '2027-01-10 03:56:36.633+00', '2027-01-10 03:56:36.633+00', 0, NULL),
	(63, 48, 'primary', NULL, true, NULL, NULL, '{}', '{}', '2027-01-10 03:56:36.722+00', '2027-01-10 03:56:36.722+00', 0, NULL),
	(64, 49, 'primary', NULL, true, NULL, NULL, '{}', '{}', '2027-01-10 03:56:36.722+00', '2027-01-10 03:56:36.722+00', 0, NULL),
	(65, 50, 'primary', NULL, true, NULL, NULL, '{}', '{}', '2027-01-10 03:56:36.736+00', '2027-01-10 03:56:36.736+00', 0, NULL),
	(66, 50, 'primary-dlq', 'primary', false, NULL, NULL, '{}', '{}', '2027-01-10 03:56:36.736+00', '2027-01-10 03:56:36.736+00', 0, NULL),
	(67, 51, 'primary', NULL, true, NULL, NULL, '{}', '{}', '2027-01-10 03:56:36.736+00', '2027-01-10 03:56:36.736+00', 0, NULL),
	(68, 51, 'primary-dlq', 'primary', false, NULL, NULL, '{}', '{}', '2027-01-10 03:56:36.736+00', '2027-01-10 03:56:36.736+00', 0, NULL),
	(69, 52, 'primary', NULL, true, NULL, NULL, '{}', '{}', '2027-01-10 03:56:36.633+00', '2027-01-10 03:56:36.633+00', 0, NULL),
	(70, 53, 'primary', NULL, true, NULL, NULL, '{}', '{}', '2027-01-10 03:56:36.633+00', '2027-01-10 03:56:36.633+00', 0, NULL),
	(71, 54, 'primary-dlq', 'primary', false, NULL, NULL, '{}', '{}', '2027-01-10 03:56:36.736+00', '2027-01-10 03:56:36.736+00', 0, NULL),
	(75, 55, 'primary', NULL, true, NULL, NULL, '{}', '{}', '2027-01-10 03:56:36.722+00', '2027-01-10 03:56:36.722+00', 0, NULL),
	(76, 56, 'primary', NULL, true, NULL, NULL, '{}', '{}', '2027-01-10 03:56:36.722+00', '2027-01-10 03:56:36.722+00', 0, NULL),
	(81, 59, 'primary', NULL, true, NULL, NULL, '{}', '{}', '2027-01-10 03:56:36.633+00', '2027-01-10 03:56:36.633+00', 0, NULL),
	(72, 54, 'primary', NULL, true, NULL, NULL, '{"etag": "9e2783ec-0f45-495b-88d6-0c46d731bfa5", "createdBy": "ocid1.queueworkrequest.oc1.local.yj6beadu4f7xhqhh33lk7su3tcaqf4zsgwrtedvl2wzt7joep5bczxmltgow", "lifecycle": "CREATING 0", "displayName": "Primary Consumer Group", "timeCreated": "1799553396736", "timeUpdated": "1799553396736"}', '{}', '2027-01-10 03:56:36.736+00', '2027-01-10 03:56:36.736+00', 0, NULL),
	(79, 58, 'primary', NULL, true, NULL, NULL, '{}', '{}', '2027-01-10 03:56:36.736+00', '2027-01-10 03:56:36.736+00', 0, NULL),
	(80, 58, 'primary-dlq', 'primary', false, NULL, NULL, '{}', '{}', '2027-01-10 03:56:36.736+00', '2027-01-10 03:56:36.736+00', 0, NULL),
	(84, 62, 'primary', NULL, true, NULL, NULL, '{}', '{}', '2027-01-10 03:56:36.722+00', '2027-01-10 03:56:36.722+00', 0, NULL),
	(85, 63, 'primary', NULL, true, NULL, NULL, '{}', '{}', '2027-01-10 03:56:36.736+00', '2027-01-10 03:56:36.736+00', 0, NULL),
	(86, 63, 'primary-dlq', 'primary', false, NULL, NULL, '{}', '{}', '2027-01-10 03:56:36.736+00', '2027-01-10 03:56:36.736+00', 0, NULL),
	(90, 66, 'primary', NULL, true, NULL, NULL, '{}', '{}', '2027-01-10 03:56:36.633+00', '2027-01-10 03:56:36.633+00', 0, NULL),
	(74, 54, 'g2qt7abkhy3esgvyieji7mzfl4ifcgsogt7ii6jgabvwf7rhdidqlrfco6hj-dlq', 'g2qt7abkhy3esgvyieji7mzfl4ifcgsogt7ii6jgabvwf7rhdidqlrfco6hj', false, NULL, NULL, '{}', '{}', '2027-01-10 03:56:36.736+00', '2027-01-10 03:56:36.736+00', 0, NULL),
	(73, 54, 'g2qt7abkhy3esgvyieji7mzfl4ifcgsogt7ii6jgabvwf7rhdidqlrfco6hj', NULL, true, NULL, NULL, '{"etag": "86de31d3-c8ed-44db-b302-d1f81702f4e3", "createdBy": "ocid1.queueworkrequest.oc1.local.gxsohtil7r52y5wwchf7qb6ast3735myugswpxnoinxfigrso4qyd35nc5qt", "lifecycle": "CREATING 0", "displayName": "audit", "timeCreated": "1799553396736", "timeUpdated": "1799553396736"}', '{}', '2027-01-10 03:56:36.736+00', '2027-01-10 03:56:36.736+00', 1799553996736, NULL),
	(77, 57, 'primary-dlq', 'primary', false, NULL, NULL, '{}', '{}', '2027-01-10 03:56:36.736+00', '2027-01-10 03:56:36.736+00', 0, NULL),
	(78, 57, 'primary', NULL, true, NULL, NULL, '{}', '{}', '2027-01-10 03:56:36.736+00', '2027-01-10 03:56:36.736+00', 0, NULL),
	(82, 60, 'primary', NULL, true, NULL, NULL, '{}', '{}', '2027-01-10 03:56:36.633+00', '2027-01-10 03:56:36.633+00', 0, NULL),
	(83, 61, 'primary', NULL, true, NULL, NULL, '{}', '{}', '2027-01-10 03:56:36.722+00', '2027-01-10 03:56:36.722+00', 0, NULL),
	(89, 65, 'primary', NULL, true, NULL, NULL, '{}', '{}', '2027-01-10 03:56:36.633+00', '2027-01-10 03:56:36.633+00', 0, NULL),
	(87, 64, 'primary-dlq', 'primary', false, NULL, NULL, '{}', '{}', '2027-01-10 03:56:36.736+00', '2027-01-10 03:56:36.736+00', 0, NULL),
	(88, 64, 'primary', NULL, true, NULL, NULL, '{}', '{}', '2027-01-10 03:56:36.736+00', '2027-01-10 03:56:36.736+00', 0, NULL),
	(91, 67, 'primary', NULL, true, NULL, NULL, '{}', '{}', '2027-01-10 03:56:36.722+00', '2027-01-10 03:56:36.722+00', 0, NULL),
	(92, 68, 'primary', NULL, true, NULL, NULL, '{}', '{}', '2027-01-10 03:56:36.722+00', '2027-01-10 03:56:36.722+00', 0, NULL),
	(93, 69, 'primary', NULL, true, NULL, NULL, '{}', '{}', '2027-01-10 03:56:36.736+00', '2027-01-10 03:56:36.736+00', 0, NULL),
	(94, 69, 'primary-dlq', 'primary', false, NULL, NULL, '{}', '{}', '2027-01-10 03:56:36.736+00', '2027-01-10 03:56:36.736+00', 0, NULL),
	(95, 70, 'primary-dlq', 'primary', false, NULL, NULL, '{}', '{}', '2027-01-10 03:56:36.736+00', '2027-01-10 03:56:36.736+00', 0, NULL),
	(96, 70, 'primary', NULL, true, NULL, NULL, '{}', '{}', '2027-01-10 03:56:36.736+00', '2027-01-10 03:56:36.736+00', 0, NULL),
	(97, 71, 'primary', NULL, true, NULL, NULL, '{}', '{}', '2027-01-10 03:56:36.633+00', '2027-01-10 03:56:36.633+00', 0, NULL),
	(98, 72, 'primary', NULL, true, NULL, NULL, '{}', '{}', '2027-01-10 03:56:36.633+00', '2027-01-10 03:56:36.633+00', 0, NULL),
	(99, 73, 'primary', NULL, true, NULL, NULL, '{}', '{}', '2027-01-10 03:56:36.722+00', '2027-01-10 03:56:36.722+00', 0, NULL),
	(100, 74, 'primary-dlq', 'primary', false, NULL, NULL, '{}', '{}', '2027-01-10 03:56:36.736+00', '2027-01-10 03:56:36.736+00', 0, NULL),
	(101, 74, 'primary', NULL, true, NULL, NULL, '{}', '{}', '2027-01-10 03:56:36.736+00', '2027-01-10 03:56:36.736+00', 0, NULL),
	(102, 75, 'primary', NULL, true, NULL, NULL, '{}', '{}', '2027-01-10 03:56:36.633+00', '2027-01-10 03:56:36.633+00', 0, NULL),
	(103, 76, 'primary', NULL, true, NULL, NULL, '{}', '{}', '2027-01-10 03:56:36.722+00', '2027-01-10 03:56:36.722+00', 0, NULL),
	(104, 77, 'primary', NULL, true, NULL, NULL, '{}', '{}', '2027-01-10 03:56:36.736+00', '2027-01-10 03:56:36.736+00', 0, NULL),
	(105, 77, 'primary-dlq', 'primary', false, NULL, NULL, '{}', '{}', '2027-01-10 03:56:36.736+00', '2027-01-10 03:56:36.736+00', 0, NULL),
	(106, 78, 'primary', NULL, true, NULL, NULL, '{}', '{}', '2027-01-10 03:56:36.633+00', '2027-01-10 03:56:36.633+00', 0, NULL);
INSERT INTO public.created_function VALUES
	('000000000000', 'us-east-1', 'billing', 9000);
INSERT INTO public.dead_letter_address VALUES
	(929946779212845056, 1799639791347, 8, 7, 929946785902759936, 1799553392633, 10, 9, 8, '', ''),
	(929946789329506304, 1799639792700, 10, 9, 929946791552487424, 0, 12, 11, 0, 'dead', 'dead'),
	(929946794039709696, 1799639793573, 12, 11, 929946794039709696, 1799553396722, 14, 13, -1, '', ''),
	(929946797349015552, 1799639794284, 14, 13, 929946797349015552, 0, 16, 15, 0, 'dead', 'dead'),
	(929946812695973888, 1799639798351, 16, 16, 929946812695973888, 1799553396736, 18, 19, 681813480, '', ''),
	(908151188901888, 1799639799180, 17, 17, 908151188901888, 0, 20, 21, 0, 'dead', 'dead'),
	(929946825098530816, 1799639800941, 27, 26, 929946825098530816, 1799553396722, 36, 35, -1, '', ''),
	(929946825283080192, 1799639800941, 27, 26, 929946825283080192, 1799553396722, 36, 35, -1, '', ''),
	(929946825400520704, 1799639800941, 27, 26, 929946825400520704, 1799553396722, 36, 35, -1, '', ''),
	(929946826692366336, 1799639801322, 29, 28, 929946826692366336, 1799553396722, 38, 37, -1, '', ''),
	(929946826889498624, 1799639801322, 29, 28, 929946826889498624, 1799553396722, 38, 37, -1, '', ''),
	(929946826990161920, 1799639801322, 29, 28, 929946826990161920, 1799553396722, 38, 37, -1, '', '');
INSERT INTO public.definition_size VALUES
	(2, 0),
	(3, 0),
	(4, 0),
	(5, 0),
	(6, 0),
	(7, 0),
	(8, 0),
	(9, 0),
	(10, 0),
	(11, 0),
	(12, 0),
	(13, 0),
	(14, 0),
	(15, 0),
	(16, 0),
	(17, 0),
	(18, 0),
	(19, 0),
	(20, 0),
	(21, 0),
	(22, 0),
	(23, 0),
	(24, 0),
	(25, 0),
	(26, 0),
	(27, 0),
	(28, 0),
	(29, 0),
	(30, 0),
	(31, 0),
	(32, 0),
	(1, 148704);
INSERT INTO public.deleted_resource VALUES
	('oc1', 'QUEUE', 'ocid1.queue.oc1.local.afxiar2asqpd62ylg4potybhxxre63gjlg75bhskj6je7t3hvpn7iezrvrdm', 'ocid1.queue.oc1.local.afxiar2asqpd62ylg4potybhxxre63gjlg75bhskj6je7t3hvpn7iezrvrdm', 'local', 'shop', '\x64656c65746564', 1799553396736, 1799553396736, 'ocid1.queueworkrequest.oc1.local.m2fpfbm5uou7qlukqfqaadr5yvb5vvyahabkzoces7azkcie4swoymte2vyg', '{"id":18,"key":{"provider":"OCI","account":"oc1","region":"local","name":"afxiar2asqpd62ylg4potybhxxre63gjlg75bhskj6je7t3hvpn7iezrvrdm"},"kind":"STANDARD","definition":{"settings":{"delay":"PT0S","visibilityTimeout":"PT30S","retention":"PT24H","receiveWait":"PT30S","maximumMessageSize":262144,"redrive":null,"deduplicationScope":"QUEUE","deduplicationWindow":"PT5M","bucketing":"CHANNEL"},"attributes":{"compartmentId":"shop","timeCreated":"1799553396736","etag":"13213b76-6631-463b-922a-bd8c62d31ce9","lifecycle":"DELETING 0","displayName":"deleted","createdBy":"ocid1.queueworkrequest.oc1.local.u3m57bjh7thyswhjhhwakhrjpcwlj7xxtncrdoh2kernptezn35kgmi2li76","timeUpdated":"1799553396736"},"tags":{"note":"a \"zero\" \u0000 é"},"archive":null},"allConsumerGroups":[{"id":24,"archiveId":24,"name":"primary","primary":true,"deadLettersOf":null,"definition":{"enabled":true,"filter":null,"maxReceiveCount":null,"attributes":{},"tags":{}},"createdAt":1799553396736,"modifiedAt":1799553396736}],"createdAt":1799553396736,"modifiedAt":1799553396736,"version":1799553399618,"pauses":[]}');
INSERT INTO public.delivery VALUES
	(0, 1, 0, NULL, 0, 0, 0, 0, NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL, NULL),
	(0, 2, 0, NULL, 0, 0, 0, 0, NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL, NULL),
	(0, 3, 0, NULL, 0, 0, 0, 0, NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL, NULL),
	(0, 4, 0, NULL, 0, 0, 0, 0, NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL, NULL),
	(0, 5, 0, NULL, 0, 0, 0, 0, NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL, NULL),
	(0, 6, 0, NULL, 0, 0, 0, 0, NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL, NULL),
	(0, 7, 0, NULL, 0, 0, 0, 0, NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL, NULL),
	(0, 8, 0, NULL, 0, 0, 0, 0, NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL, NULL),
	(0, 9, 0, NULL, 0, 0, 0, 0, NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL, NULL),
	(0, 10, 0, NULL, 0, 0, 0, 0, NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL, NULL),
	(0, 11, 0, NULL, 0, 0, 0, 0, NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL, NULL),
	(0, 12, 0, NULL, 0, 0, 0, 0, NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL, NULL),
	(0, 13, 0, NULL, 0, 0, 0, 0, NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL, NULL),
	(0, 14, 0, NULL, 0, 0, 0, 0, NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL, NULL),
	(0, 15, 0, NULL, 0, 0, 0, 0, NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL, NULL),
	(0, 16, 0, NULL, 0, 0, 0, 0, NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL, NULL),
	(0, 17, 0, NULL, 0, 0, 0, 0, NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL, NULL),
	(0, 18, 0, NULL, 0, 0, 0, 0, NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL, NULL),
	(0, 19, 0, NULL, 0, 0, 0, 0, NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL, NULL),
	(0, 20, 0, NULL, 0, 0, 0, 0, NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL, NULL),
	(0, 21, 0, NULL, 0, 0, 0, 0, NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL, NULL),
	(0, 22, 0, NULL, 0, 0, 0, 0, NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL, NULL),
	(0, 23, 0, NULL, 0, 0, 0, 0, NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL, NULL),
	(0, 24, 0, NULL, 0, 0, 0, 0, NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL, NULL),
	(0, 25, 0, NULL, 0, 0, 0, 0, NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL, NULL),
	(0, 26, 0, NULL, 0, 0, 0, 0, NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL, NULL),
	(0, 27, 0, NULL, 0, 0, 0, 0, NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL, NULL),
	(0, 28, 0, NULL, 0, 0, 0, 0, NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL, NULL),
	(0, 29, 0, NULL, 0, 0, 0, 0, NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL, NULL),
	(0, 30, 0, NULL, 0, 0, 0, 0, NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL, NULL),
	(0, 31, 0, NULL, 0, 0, 0, 0, NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL, NULL),
	(0, 32, 0, NULL, 0, 0, 0, 0, NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL, NULL),
	(0, 33, 0, NULL, 0, 0, 0, 0, NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL, NULL),
	(0, 34, 0, NULL, 0, 0, 0, 0, NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL, NULL),
	(0, 35, 0, NULL, 0, 0, 0, 0, NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL, NULL),
	(0, 36, 0, NULL, 0, 0, 0, 0, NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL, NULL),
	(0, 37, 0, NULL, 0, 0, 0, 0, NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL, NULL),
	(0, 38, 0, NULL, 0, 0, 0, 0, NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL, NULL),
	(0, 39, 0, NULL, 0, 0, 0, 0, NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL, NULL),
	(0, 40, 0, NULL, 0, 0, 0, 0, NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL, NULL),
	(0, 41, 0, NULL, 0, 0, 0, 0, NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL, NULL),
	(0, 42, 0, NULL, 0, 0, 0, 0, NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL, NULL),
	(0, 43, 0, NULL, 0, 0, 0, 0, NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL, NULL),
	(0, 44, 0, NULL, 0, 0, 0, 0, NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL, NULL),
	(0, 45, 0, NULL, 0, 0, 0, 0, NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL, NULL),
	(0, 46, 0, NULL, 0, 0, 0, 0, NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL, NULL),
	(0, 47, 0, NULL, 0, 0, 0, 0, NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL, NULL),
	(0, 48, 0, NULL, 0, 0, 0, 0, NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL, NULL),
	(0, 49, 0, NULL, 0, 0, 0, 0, NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL, NULL),
	(0, 50, 0, NULL, 0, 0, 0, 0, NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL, NULL),
	(0, 51, 0, NULL, 0, 0, 0, 0, NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL, NULL),
	(0, 52, 0, NULL, 0, 0, 0, 0, NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL, NULL),
	(0, 53, 0, NULL, 0, 0, 0, 0, NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL, NULL),
	(0, 54, 0, NULL, 0, 0, 0, 0, NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL, NULL),
	(0, 55, 0, NULL, 0, 0, 0, 0, NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL, NULL),
	(0, 56, 0, NULL, 0, 0, 0, 0, NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL, NULL),
	(0, 57, 0, NULL, 0, 0, 0, 0, NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL, NULL),
	(0, 58, 0, NULL, 0, 0, 0, 0, NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL, NULL),
	(0, 59, 0, NULL, 0, 0, 0, 0, NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL, NULL),
	(0, 60, 0, NULL, 0, 0, 0, 0, NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL, NULL),
	(0, 61, 0, NULL, 0, 0, 0, 0, NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL, NULL),
	(0, 62, 0, NULL, 0, 0, 0, 0, NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL, NULL),
	(0, 63, 0, NULL, 0, 0, 0, 0, NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL, NULL),
	(0, 64, 0, NULL, 0, 0, 0, 0, NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL, NULL),
	(0, 65, 0, NULL, 0, 0, 0, 0, NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL, NULL),
	(0, 66, 0, NULL, 0, 0, 0, 0, NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL, NULL),
	(0, 67, 0, NULL, 0, 0, 0, 0, NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL, NULL),
	(0, 68, 0, NULL, 0, 0, 0, 0, NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL, NULL),
	(0, 69, 0, NULL, 0, 0, 0, 0, NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL, NULL),
	(0, 70, 0, NULL, 0, 0, 0, 0, NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL, NULL),
	(0, 71, 0, NULL, 0, 0, 0, 0, NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL, NULL),
	(0, 72, 0, NULL, 0, 0, 0, 0, NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL, NULL),
	(0, 73, 0, NULL, 0, 0, 0, 0, NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL, NULL),
	(0, 74, 0, NULL, 0, 0, 0, 0, NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL, NULL),
	(0, 75, 0, NULL, 0, 0, 0, 0, NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL, NULL),
	(0, 76, 0, NULL, 0, 0, 0, 0, NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL, NULL),
	(0, 77, 0, NULL, 0, 0, 0, 0, NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL, NULL),
	(0, 78, 0, NULL, 0, 0, 0, 0, NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL, NULL),
	(0, 79, 0, NULL, 0, 0, 0, 0, NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL, NULL),
	(0, 80, 0, NULL, 0, 0, 0, 0, NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL, NULL),
	(0, 81, 0, NULL, 0, 0, 0, 0, NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL, NULL),
	(0, 82, 0, NULL, 0, 0, 0, 0, NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL, NULL),
	(0, 83, 0, NULL, 0, 0, 0, 0, NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL, NULL),
	(0, 84, 0, NULL, 0, 0, 0, 0, NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL, NULL),
	(0, 85, 0, NULL, 0, 0, 0, 0, NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL, NULL),
	(0, 86, 0, NULL, 0, 0, 0, 0, NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL, NULL),
	(0, 87, 0, NULL, 0, 0, 0, 0, NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL, NULL),
	(0, 88, 0, NULL, 0, 0, 0, 0, NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL, NULL),
	(0, 89, 0, NULL, 0, 0, 0, 0, NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL, NULL),
	(0, 90, 0, NULL, 0, 0, 0, 0, NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL, NULL),
	(0, 91, 0, NULL, 0, 0, 0, 0, NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL, NULL),
	(0, 92, 0, NULL, 0, 0, 0, 0, NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL, NULL),
	(0, 93, 0, NULL, 0, 0, 0, 0, NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL, NULL),
	(0, 94, 0, NULL, 0, 0, 0, 0, NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL, NULL),
	(0, 95, 0, NULL, 0, 0, 0, 0, NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL, NULL),
	(0, 96, 0, NULL, 0, 0, 0, 0, NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL, NULL),
	(0, 97, 0, NULL, 0, 0, 0, 0, NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL, NULL),
	(0, 98, 0, NULL, 0, 0, 0, 0, NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL, NULL),
	(0, 99, 0, NULL, 0, 0, 0, 0, NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL, NULL),
	(0, 100, 0, NULL, 0, 0, 0, 0, NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL, NULL),
	(1799553392633, 929946785902759936, 1799553388633, NULL, 9, 8, 0, 0, 'mails-normal', NULL, '\x02000000000002000000000012444c514f726967696e4d65737361676549640000002032323236383541424239454536354433393245453735443332454331353030300000000c444c51536f7572636541726e000000356163733a6d6e733a636e2d6c6f63616c3a313233343536373839303132333435363a7175657565732f6d61696c732d6e6f726d616c', '\x64656164', NULL, 7, NULL, NULL, '\x0021ffffffff000001a2fdbd9ff9000001a2fdbd9ff906000001a2fdbd9ff90000002a00000002000001a2fdbd9c11000001a2fdbd982902000001a2fdbd9829093132372e302e302e3100002a00000001000001a2fdbd9441000001a2fdbd905902000001a2fdbd9059093132372e302e302e3100'),
	(1799553992633, 929946786733232128, 1799553392633, 1799553392633, 10, 8, 1, 0, NULL, NULL, NULL, '\x64656c65746564', NULL, 8, 5554207820924892919, false, '\x002a00000001000001a2fdc6c7b9000000000000000000000001a2fdbd9ff9093132372e302e302e3100'),
	(1799553992633, 929946787299463168, 1799553392633, 1799553392633, 10, 8, 1, 0, NULL, NULL, NULL, '\x657874656e646564', NULL, 8, 4736583127011661454, false, '\x002a00000001000001a2fdc6c7b9000000000000000000000001a2fdbd9ff9093132372e302e302e3100'),
	(1799553392633, 929946787991523328, 1799553392633, NULL, 10, 16, 0, 0, NULL, NULL, NULL, '\x6c6f77', NULL, 8, NULL, NULL, NULL),
	(1799553392633, 929946788117352448, 1799553392633, NULL, 10, 1, 0, 0, NULL, NULL, NULL, '\x68696768', NULL, 8, NULL, NULL, NULL),
	(1799553692633, 929946788297707520, 1799553392633, NULL, 10, 8, 0, 0, NULL, NULL, NULL, '\x64656c61796564', NULL, 8, NULL, NULL, NULL),
	(1799553396722, 929946794039709696, 1799553396722, 1799553396722, 13, -1, 2, 2, 'orders', NULL, '\x0200000015000000020001000000046b696e6400000006537472696e670000000b6e61c3af766520f09f9982000000037261770000000642696e61727900000003000102', '\x64656164', NULL, 11, NULL, NULL, '\x0021ffffffff000001a2fdbdaff2000001a2fdbdaff206000001a2fdbdaff20000002a00000002000001a2fdbdaff2000001a2fdbdaff201000001a2fdbdaff2093132372e302e302e3100002a00000001000001a2fdbdaff2000001a2fdbdaff201000001a2fdbdaff2093132372e302e302e3100'),
	(1799553996722, 929946795482550272, 1799553396722, 1799553396722, 14, -1, 1, 0, NULL, NULL, '\x0200000015000000020001000000046b696e6400000006537472696e670000000b6e61c3af766520f09f9982000000037261770000000642696e61727900000003000102', '\x64656c65746564', NULL, 12, 3307478828337733447, false, '\x002a00000001000001a2fdc6d7b2000000000000000000000001a2fdbdaff2093132372e302e302e3100'),
	(1799553996722, 929946795847454720, 1799553396722, 1799553396722, 14, -1, 1, 0, NULL, NULL, '\x0200000015000000020001000000046b696e6400000006537472696e670000000b6e61c3af766520f09f9982000000037261770000000642696e61727900000003000102', '\x72656c6561736564', NULL, 12, 5155018214269330048, false, '\x002a00000001000001a2fdc6d7b2000000000000000000000001a2fdbdaff2093132372e302e302e3100'),
	(1799553996722, 929946796069752832, 1799553396722, 1799553396722, 14, -1, 1, 0, NULL, NULL, '\x0200000015000000020001000000046b696e6400000006537472696e670000000b6e61c3af766520f09f9982000000037261770000000642696e61727900000003000102', '\x74696d65642d6f7574', NULL, 12, 8854600054310417743, false, '\x002a00000001000001a2fdc6d7b2000000000000000000000001a2fdbdaff2093132372e302e302e3100'),
	(1799553396722, 929946796346576896, 1799553396722, NULL, 14, 0, 0, 0, NULL, NULL, '\x0200000015000000020001000000046b696e6400000006537472696e670000000b6e61c3af766520f09f9982000000037261770000000642696e61727900000003000102', '\x6669727374', NULL, 12, NULL, NULL, NULL),
	(1799553396722, 929946796501766144, 1799553396722, NULL, 14, 0, 0, 0, NULL, NULL, '\x0200000015000000020001000000046b696e6400000006537472696e670000000b6e61c3af766520f09f9982000000037261770000000642696e61727900000003000102', '\x7365636f6e64', NULL, 12, NULL, NULL, NULL),
	(1799553396722, 929946796677926912, 1799553396722, NULL, 14, 0, 0, 0, NULL, NULL, '\x0200000015000000020001000000046b696e6400000006537472696e670000000b6e61c3af766520f09f9982000000037261770000000642696e61727900000003000102', '\x7468697264', NULL, 12, NULL, NULL, NULL),
	(1799553696722, 929946796891836416, 1799553396722, NULL, 14, 0, 0, 0, NULL, NULL, NULL, '\x64656c61796564', NULL, 12, NULL, NULL, NULL),
	(1799553396736, 929946812695973888, 1799553396736, NULL, 22, 681813480, 0, 0, NULL, 'dead', NULL, NULL, NULL, 16, NULL, NULL, NULL),
	(1799553396736, 929946812922466304, 1799553396736, NULL, 22, 293991293, 0, 0, NULL, 'deleted', NULL, NULL, NULL, 16, NULL, NULL, NULL),
	(1799553996736, 929946812922466304, 1799553396736, 1799553396736, 18, 293991293, 1, 0, NULL, 'deleted', NULL, NULL, NULL, 16, 3390275740407963030, false, '\x002a00000001000001a2fdc6d7c0000000000000000000000001a2fdbdb000093132372e302e302e3100'),
	(1799553996736, 929946813161541632, 1799553396736, 1799553396736, 18, -761352685, 1, 0, NULL, 'released', NULL, NULL, NULL, 16, -6257389192555291673, false, '\x002a00000001000001a2fdc6d7c0000000000000000000000001a2fdbdb000093132372e302e302e3100'),
	(1799553396722, 929946829712265216, 1799553396722, NULL, 38, 0, 0, 0, NULL, NULL, NULL, '\x30', NULL, 29, NULL, NULL, NULL),
	(1799553396722, 929946829938757632, 1799553396722, NULL, 36, 0, 0, 0, NULL, NULL, NULL, '\x30', NULL, 27, NULL, NULL, NULL),
	(1799553396736, 929946866857021440, 1799553396736, NULL, 49, 0, 0, 0, NULL, NULL, '\x02000000000001000000000012706f6c7971756575653a7265706c61794f66000000143932393934363836333036393536343932382030', '\x6669727374', NULL, 38, NULL, NULL, NULL),
	(1799553396736, 929946866857021441, 1799553396736, NULL, 49, 0, 0, 0, NULL, NULL, '\x02000000000001000000000012706f6c7971756575653a7265706c61794f66000000143932393934363836333939363530363131322030', '\x7365636f6e64', NULL, 38, NULL, NULL, NULL),
	(1799553396633, 929946873773428736, 1799553396633, NULL, 53, 8, 0, 0, NULL, NULL, '\x02000000000001000000000012706f6c7971756575653a7265706c61794f66000000143932393934363837313936393837383031362030', '\x6669727374', NULL, 40, NULL, NULL, NULL),
	(1799553396633, 929946873773428737, 1799553396633, NULL, 53, 8, 0, 0, NULL, NULL, '\x02000000000001000000000012706f6c7971756575653a7265706c61794f66000000143932393934363837323232353733303536302030', '\x7365636f6e64', NULL, 40, NULL, NULL, NULL),
	(1799553396722, 929946882791182336, 1799553396722, NULL, 55, 0, 0, 0, NULL, NULL, NULL, '\x68656c64206261636b', NULL, 42, NULL, NULL, NULL),
	(1799553396722, 929946882879262720, 1799553396722, NULL, 63, 0, 0, 0, NULL, NULL, NULL, '\x68656c64206261636b', NULL, 48, NULL, NULL, NULL),
	(1799553396736, 929946884410183680, 1799553396736, NULL, 58, 0, 0, 0, NULL, NULL, NULL, '\x68656c64206261636b', NULL, 44, NULL, NULL, NULL),
	(1799553396736, 929946884783476736, 1799553396736, NULL, 65, 0, 0, 0, NULL, NULL, NULL, '\x68656c64206261636b', NULL, 50, NULL, NULL, NULL),
	(1799553396633, 929946889141358592, 1799553396633, NULL, 61, 8, 0, 0, NULL, NULL, NULL, '\x68656c64206261636b', NULL, 46, NULL, NULL, NULL),
	(1799553396633, 929946889254604800, 1799553396633, NULL, 69, 8, 0, 0, NULL, NULL, NULL, '\x68656c64206261636b', NULL, 52, NULL, NULL, NULL),
	(1799553396736, 929946891536306176, 1799553396736, NULL, 72, 0, 0, 0, NULL, NULL, NULL, NULL, NULL, 54, NULL, NULL, NULL),
	(1799553396736, 929946891536306176, 1799553396736, NULL, 73, 0, 0, 0, NULL, NULL, NULL, NULL, NULL, 54, NULL, NULL, NULL),
	(1799553396722, 929946893000118272, 1799553396722, 1799553396722, 75, -1, 1, 0, NULL, NULL, NULL, '\x77726f6e6720616e642072657472696564', NULL, 55, -6194117883415905686, false, '\x002a00000001000001a2fdbdaff2000001a2fdbdaff204000001a2fdbdaff2093132372e302e302e3100'),
	(1799553396722, 929946893809618944, 1799553396722, NULL, 75, 0, 0, 0, NULL, NULL, NULL, '\x7269676874', NULL, 55, NULL, NULL, NULL),
	(1799553396722, 929946893952225280, 1799553396722, NULL, 75, 0, 0, 0, NULL, NULL, NULL, '\x77726f6e67', NULL, 55, NULL, NULL, NULL),
	(1799553396722, 929946894442958848, 1799553396722, NULL, 75, 0, 0, 0, NULL, NULL, NULL, '\x77726f6e672c20627574206c61746572', NULL, 55, NULL, NULL, NULL),
	(1799553396722, 929946905079713792, 1799553396722, NULL, 83, 0, 0, 0, NULL, NULL, NULL, '\x7b2263697479223a20224f736c6f222c20226e756d626572223a20357d', NULL, 61, NULL, NULL, NULL),
	(1799553396736, 929946813161541632, 1799553396736, NULL, 22, -761352685, 0, 0, NULL, 'released', NULL, NULL, NULL, 16, NULL, NULL, NULL),
	(1799553396736, 929946814226894848, 1799553396736, NULL, 22, -1968959595, 0, 0, NULL, 'timed-out', NULL, NULL, NULL, 16, NULL, NULL, NULL),
	(1799553396736, 929946812695973888, 1799553396736, 1799553396736, 19, 681813480, 2, 2, NULL, 'dead', NULL, NULL, NULL, 16, NULL, NULL, '\x0021ffffffff000001a2fdbdb000000001a2fdbdb00006000001a2fdbdb0000000002a00000002000001a2fdbdb000000001a2fdbdb00001000001a2fdbdb000093132372e302e302e3100002a00000001000001a2fdbdb000000001a2fdbdb00001000001a2fdbdb000093132372e302e302e3100'),
	(1799553996736, 929946814226894848, 1799553396736, 1799553396736, 18, -1968959595, 1, 0, NULL, 'timed-out', NULL, NULL, NULL, 16, 1734920328167138798, false, '\x002a00000001000001a2fdc6d7c0000000000000000000000001a2fdbdb000093132372e302e302e3100'),
	(1799553396736, 929946816563122176, 1799553396736, NULL, 18, -1968959595, 0, 0, NULL, 'timed-out', NULL, NULL, NULL, 16, NULL, NULL, NULL),
	(1799553396736, 929946816563122176, 1799553396736, NULL, 22, -1968959595, 0, 0, NULL, 'timed-out', NULL, NULL, NULL, 16, NULL, NULL, NULL),
	(1799553396736, 929946816932220928, 1799553396736, NULL, 18, -1968959595, 0, 0, NULL, 'timed-out', NULL, NULL, NULL, 16, NULL, NULL, NULL),
	(1799553396736, 929946816932220928, 1799553396736, NULL, 22, -1968959595, 0, 0, NULL, 'timed-out', NULL, NULL, NULL, 16, NULL, NULL, NULL),
	(1799553396722, 929946825283080192, 1799553396722, 1799553396722, 35, -1, 1, 1, 'moved', NULL, NULL, '\x31', NULL, 26, NULL, NULL, '\x0021ffffffff000001a2fdbdaff2000001a2fdbdaff206000001a2fdbdaff20000002a00000001000001a2fdbdaff2000000000000000000000001a2fdbdaff2093132372e302e302e3100'),
	(1799553396722, 929946825400520704, 1799553396722, 1799553396722, 35, -1, 1, 1, 'moved', NULL, NULL, '\x32', NULL, 26, NULL, NULL, '\x0021ffffffff000001a2fdbdaff2000001a2fdbdaff206000001a2fdbdaff20000002a00000001000001a2fdbdaff2000000000000000000000001a2fdbdaff2093132372e302e302e3100'),
	(1799553396722, 929946826889498624, 1799553396722, 1799553396722, 37, -1, 1, 1, 'bulk', NULL, NULL, '\x31', NULL, 28, NULL, NULL, '\x0021ffffffff000001a2fdbdaff2000001a2fdbdaff206000001a2fdbdaff20000002a00000001000001a2fdbdaff2000000000000000000000001a2fdbdaff2093132372e302e302e3100'),
	(1799553396722, 929946826990161920, 1799553396722, 1799553396722, 37, -1, 1, 1, 'bulk', NULL, NULL, '\x32', NULL, 28, NULL, NULL, '\x0021ffffffff000001a2fdbdaff2000001a2fdbdaff206000001a2fdbdaff20000002a00000001000001a2fdbdaff2000000000000000000000001a2fdbdaff2093132372e302e302e3100'),
	(1799553396722, 929946859605069824, 1799553396722, NULL, 47, 0, 0, 0, NULL, NULL, '\x02000000000001000000000012706f6c7971756575653a7265706c61794f66000000143932393934363835383134393634363333362030', '\x6669727374', NULL, 36, NULL, NULL, NULL),
	(1799553396722, 929946859605069825, 1799553396722, NULL, 47, 0, 0, 0, NULL, NULL, '\x02000000000001000000000012706f6c7971756575653a7265706c61794f66000000143932393934363835383538313635393634382030', '\x7365636f6e64', NULL, 36, NULL, NULL, NULL),
	(1799553396736, 929946896535916544, 1799553396736, 1799553396736, 78, 0, 1, 0, NULL, NULL, NULL, '\x77726f6e6720616e642072657472696564', NULL, 57, 8932680155458632877, false, '\x002a00000001000001a2fdbdb000000001a2fdbdb00004000001a2fdbdb000093132372e302e302e3100'),
	(1799553396736, 929946897387360256, 1799553396736, NULL, 78, 0, 0, 0, NULL, NULL, NULL, '\x7269676874', NULL, 57, NULL, NULL, NULL),
	(1799553396736, 929946897576103936, 1799553396736, NULL, 78, 0, 0, 0, NULL, NULL, NULL, '\x77726f6e67', NULL, 57, NULL, NULL, NULL),
	(1799553396736, 929946898687594496, 1799553396736, NULL, 78, 0, 0, 0, NULL, NULL, NULL, '\x77726f6e672c20627574206c61746572', NULL, 57, NULL, NULL, NULL),
	(1799553396633, 929946901040599040, 1799553396633, 1799553396633, 81, 8, 1, 0, NULL, NULL, NULL, '\x77726f6e6720616e642072657472696564', NULL, 59, -3565263585110618368, false, '\x002a00000001000001a2fdbdaf99000001a2fdbdaf9904000001a2fdbdaf99093132372e302e302e3100'),
	(1799553396633, 929946901518749696, 1799553396633, NULL, 81, 8, 0, 0, NULL, NULL, NULL, '\x7269676874', NULL, 59, NULL, NULL, NULL),
	(1799553396633, 929946901619412992, 1799553396633, NULL, 81, 8, 0, 0, NULL, NULL, NULL, '\x77726f6e67', NULL, 59, NULL, NULL, NULL),
	(1799553396633, 929946902055620608, 1799553396633, NULL, 81, 8, 0, 0, NULL, NULL, NULL, '\x77726f6e672c20627574206c61746572', NULL, 59, NULL, NULL, NULL),
	(1799553396722, 929946904907747328, 1799553396722, NULL, 83, 0, 0, 0, NULL, NULL, NULL, '\x7b2263697479223a20224c696d61222c20226e756d626572223a20327d', NULL, 61, NULL, NULL, NULL),
	(1799553396722, 929946904966467584, 1799553396722, NULL, 83, 0, 0, 0, NULL, NULL, NULL, '\x7b2263697479223a20224f736c6f222c20226e756d626572223a20337d', NULL, 61, NULL, NULL, NULL),
	(1799553396722, 929946910079324160, 1799553396722, NULL, 83, 0, 0, 0, NULL, NULL, NULL, '\x7b2263697479223a20224f736c6f222c20226e756d626572223a20367d', NULL, 61, NULL, NULL, NULL),
	(1799553396736, 929946915141849088, 1799553396736, NULL, 85, 0, 0, 0, NULL, NULL, NULL, '\x7b2263697479223a20224c696d61222c20226e756d626572223a20327d', NULL, 63, NULL, NULL, NULL),
	(1799553396736, 929946915292844032, 1799553396736, NULL, 85, 0, 0, 0, NULL, NULL, NULL, '\x7b2263697479223a20224f736c6f222c20226e756d626572223a20337d', NULL, 63, NULL, NULL, NULL),
	(1799553396736, 929946915515142144, 1799553396736, NULL, 85, 0, 0, 0, NULL, NULL, NULL, '\x7b2263697479223a20224f736c6f222c20226e756d626572223a20357d', NULL, 63, NULL, NULL, NULL),
	(1799553396736, 929946919583617024, 1799553396736, NULL, 85, 0, 0, 0, NULL, NULL, NULL, '\x7b2263697479223a20224f736c6f222c20226e756d626572223a20367d', NULL, 63, NULL, NULL, NULL),
	(1799553396633, 929946924495147008, 1799553396633, NULL, 89, 8, 0, 0, NULL, NULL, NULL, '\x7b2263697479223a20224c696d61222c20226e756d626572223a20327d', NULL, 65, NULL, NULL, NULL),
	(1799553396633, 929946924570644480, 1799553396633, NULL, 89, 8, 0, 0, NULL, NULL, NULL, '\x7b2263697479223a20224f736c6f222c20226e756d626572223a20337d', NULL, 65, NULL, NULL, NULL),
	(1799553396633, 929946924725833728, 1799553396633, NULL, 89, 8, 0, 0, NULL, NULL, NULL, '\x7b2263697479223a20224f736c6f222c20226e756d626572223a20357d', NULL, 65, NULL, NULL, NULL),
	(1799553396633, 929946928819474432, 1799553396633, NULL, 89, 8, 0, 0, NULL, NULL, NULL, '\x7b2263697479223a20224f736c6f222c20226e756d626572223a20367d', NULL, 65, NULL, NULL, NULL),
	(1799553396722, 929946937858199552, 1799553396722, NULL, 91, 0, 0, 0, NULL, NULL, '\x02000000000001000000000012706f6c7971756575653a7265706c61794f66000000143932393934363933343735303232303238382030', '\x6f726465722031', NULL, 67, NULL, NULL, NULL),
	(1799553396736, 929946947647705088, 1799553396736, NULL, 93, 0, 0, 0, NULL, NULL, '\x02000000000001000000000012706f6c7971756575653a7265706c61794f66000000143932393934363934333430373236333734342030', '\x6f726465722031', NULL, 69, NULL, NULL, NULL),
	(1799553396633, 929946958011830272, 1799553396633, NULL, 97, 8, 0, 0, NULL, NULL, '\x02000000000001000000000012706f6c7971756575653a7265706c61794f66000000143932393934363935333431303637383738342030', '\x6f726465722031', NULL, 71, NULL, NULL, NULL);
INSERT INTO public.event_source_mapping VALUES
	('d7bea68b-81b3-4a5c-9686-293f2b6e97f2', '000000000000', 'us-east-1', 'orders', 'billing', false, 5, 0, true, '{"{\"body\":{\"kind\":[\"order\"]}}"}', NULL, '{}', '{"team": "shop"}', false, '2027-01-10 03:56:36.722+00');
INSERT INTO public.fifo_deduplication VALUES
	(1799553696722, 929946797349015552, 929946797349015552, 16, '', 'dead', 14),
	(1799553696722, 929946798598918144, 929946798598918144, 16, '', 'deleted', 14),
	(1799553696722, 929946798993182720, 929946798993182720, 16, '', 'released', 14),
	(1799553696722, 929946799295172608, 929946799295172608, 16, '', 'timed-out', 14),
	(1799553696722, 929946800096284672, 929946800096284672, 16, '', 'first', 14),
	(1799553696722, 929946800272445440, 929946800272445440, 16, '', 'second', 14),
	(1799553696722, 929946800461189120, 929946800461189120, 16, '', 'third', 14),
	(1799556996736, 929946817435537408, 908151188901888, 20, 'dead', '28a3a5e81d1e89f0efc70b63bf717b921373fc7fac70bc1b7e4d466799c0c6b0', 17),
	(1799556996736, 929946817657835520, 908151189118976, 20, 'deleted', '1185f37d33b0f89e331f101a51bb8e51165c7efda15950b86a3ebcbb363f898e', 17),
	(1799556996736, 929946817754304512, 908151189213184, 20, 'released', 'd29eae1372c396247daf62745d10c3513eb46f9f232b4527e0f5298e5dca5cd0', 17),
	(1799556996736, 929946818010157056, 908151189463040, 20, 'timed-out', '8aa40f95b4ddf4bbccb232cf2b1f7c219c06cd324e2fe4455a481fb5f76c8e68', 17),
	(1799556996736, 929946819322974208, 908151190745088, 20, 'timed-out', 'a7937b64b8caa58f03721bb6bacf5c78cb235febe0e70b1b84cd99541461a08e', 17),
	(1799556996736, 929946819872428032, 908151191281664, 20, 'timed-out', '16367aacb67a4a017c8da8ab95682ccb390863780f7114dda0a0e0c55644c7c4', 17),
	(1799553696722, 929946839313027072, 929946839313027072, 40, '', '72657472696564', 31),
	(1799553696722, 929946841418567680, 929946841418567680, 40, '', '72656d6f766564', 31),
	(1799553696736, 929946846996992000, 908151217770496, 43, 'customer', 'd0ca11115fce8e9f5368e445ef0017b51bef8eb707cb4869e92ff406a1068536', 33),
	(1799553696736, 929946850025279488, 908151220727808, 43, 'other', 'e1f79758cc42e6fe6037941205d1fbc37f5780f13aa077d0ba8287fd93cecd52', 33),
	(1799553696722, 929946860372627456, 929946860372627456, 48, '', '6669727374', 37),
	(1799553696722, 929946860708171776, 929946860708171776, 48, '', '7365636f6e64', 37),
	(1799553696736, 929946867951734784, 908151238234112, 51, 'customer', 'a7937b64b8caa58f03721bb6bacf5c78cb235febe0e70b1b84cd99541461a08e', 39),
	(1799553696736, 929946868702515200, 908151238967296, 51, 'customer', '16367aacb67a4a017c8da8ab95682ccb390863780f7114dda0a0e0c55644c7c4', 39),
	(1799553696722, 929946883437105152, 929946883437105152, 56, '', '68656c64206261636b', 43),
	(1799553696722, 929946883579711488, 929946883579711488, 64, '', '68656c64206261636b', 49),
	(1799553696736, 929946887602049024, 908151257423872, 60, 'customer', '99b0d2e31b43e74294d3ca48e5658472d1edf683207f8dc53ff6fc9f879051d1', 45),
	(1799553696736, 929946887971147776, 908151257784320, 67, 'customer', '99b0d2e31b43e74294d3ca48e5658472d1edf683207f8dc53ff6fc9f879051d1', 51),
	(1799553696722, 929946894543622144, 929946894543622144, 76, '', '77726f6e6720616e642072657472696564', 56),
	(1799553696722, 929946894937886720, 929946894937886720, 76, '', '7269676874', 56),
	(1799553696722, 929946895021772800, 929946895021772800, 76, '', '77726f6e67', 56),
	(1799553696722, 929946895965491200, 929946895965491200, 76, '', '77726f6e672c20627574206c61746572', 56),
	(1799553696736, 929946898888921088, 908151268446208, 79, 'retried', '2680ceb26b4e5dfbf7ffd384ab4c9b0bc47926bf9c7cb51994cce542f68bbfff', 58),
	(1799553696736, 929946899971051520, 908151269502976, 79, 'right', '27042f4e6eca7d0b2a7ee4026df2ecfa51d3339e6d122aa099118ecd8563bad9', 58),
	(1799553696736, 929946900205932544, 908151269732352, 79, 'wrong', '8810ad581e59f2bc3928b261707a71308f7e139eb04820366dc4d5c18d980225', 58),
	(1799553696736, 929946900868632576, 908151270379520, 79, 'later', '354b0807879187cd483dd29116424ea86f085aa274b79f9d48936158eadcf42a', 58),
	(1799553696722, 929946910179987456, 929946910179987456, 84, '', '7b2263697479223a20224265726e222c20226e756d626572223a20307d', 62),
	(1799553696722, 929946910242902016, 929946910242902016, 84, '', '7b2263697479223a20224f736c6f222c20226e756d626572223a20317d', 62),
	(1799553696722, 929946910297427968, 929946910297427968, 84, '', '7b2263697479223a20224c696d61222c20226e756d626572223a20327d', 62),
	(1799553696722, 929946910347759616, 929946910347759616, 84, '', '7b2263697479223a20224f736c6f222c20226e756d626572223a20337d', 62),
	(1799553696722, 929946910402285568, 929946910402285568, 84, '', '7b2263697479223a20224265726e222c20226e756d626572223a20347d', 62),
	(1799553696722, 929946910452617216, 929946910452617216, 84, '', '7b2263697479223a20224f736c6f222c20226e756d626572223a20357d', 62),
	(1799553696722, 929946914751778816, 929946914751778816, 84, '', '7b2263697479223a20224f736c6f222c20226e756d626572223a20367d', 62),
	(1799553696736, 929946919935938560, 908151288999936, 88, 'customer', 'aa8588a8c8d596f3a28107dbfbaf445743be56a4899a353bbecc749768b6b499', 64),
	(1799553696736, 929946920112099328, 908151289171968, 88, 'customer', '8e560f8cb693d114d8440582557161d56642791a4441631da5b8f25c30a5aaf1', 64),
	(1799553696736, 929946920292454400, 908151289348096, 88, 'customer', '378bf73d31ad2b2422b65c0ec8a5bbde627a26e7997305b9a483b05d81d7cca2', 64),
	(1799553696736, 929946920460226560, 908151289511936, 88, 'customer', 'daf0df3d1e4ac3c3bc83d3e3bf2c37d529b224156ed932f7f39971e41e6bb371', 64),
	(1799553696736, 929946920674136064, 908151289720832, 88, 'customer', 'fd24f6295a4a2183ccc0df608d0aa0c9863c9802d8f5f61ae1ae94bee06076c1', 64),
	(1799553696736, 929946920850296832, 908151289892864, 88, 'customer', 'a6db637be065feb210c6b207647179bfc7ca167827f07d07d8f8f71fa1c158df', 64),
	(1799553696736, 929946924230905856, 908151293194240, 88, 'customer', '110d074309ff7293489af69b22dbfb716adad51024cf5180b45cb2cc0234bcbd', 64),
	(1799553696722, 929946938407653376, 929946938407653376, 92, '', '6f726465722031', 68),
	(1799553696722, 929946939632390144, 929946939632390144, 92, '', '726566756e64', 68),
	(1799553696722, 929946939959545856, 929946939959545856, 92, '', '6f726465722032', 68),
	(1799553696722, 929946940139900928, 929946940139900928, 92, '', '6f726465722033', 68),
	(1799553696736, 929946948067135488, 908151316471808, 96, 'customer', 'f3d6f0d55b053fdeb0116c2eaffd74e9113b2fd19d7d0675fd8c87a430993b8d', 70),
	(1799553696736, 929946949237346304, 908151317614592, 96, 'customer', '1d630127108f1feaf1f7beee59b66dd679daf712a441f3d0a39ee9ea0f2b7a95', 70),
	(1799553696736, 929946949778411520, 908151318142976, 96, 'customer', 'ace060e67b31ec53be9dbbd016a9e5b686031b21a50b01c7b79ed10a6b56d6b2', 70),
	(1799553696736, 929946950487248896, 908151318835200, 96, 'customer', '32e97901b695e7848439dc762ad455ff6f8e1cdeaec589aa2afa1ed888be494e', 70);
INSERT INTO public.fifo_delivery VALUES
	(1, 0, 1, 0, NULL, 0, 0, 0, '', NULL, NULL, '\x', 0, NULL, NULL, NULL),
	(2, 0, 2, 0, NULL, 0, 0, 0, '', NULL, NULL, '\x', 0, NULL, NULL, NULL),
	(3, 0, 3, 0, NULL, 0, 0, 0, '', NULL, NULL, '\x', 0, NULL, NULL, NULL),
	(4, 0, 4, 0, NULL, 0, 0, 0, '', NULL, NULL, '\x', 0, NULL, NULL, NULL),
	(5, 0, 5, 0, NULL, 0, 0, 0, '', NULL, NULL, '\x', 0, NULL, NULL, NULL),
	(6, 0, 6, 0, NULL, 0, 0, 0, '', NULL, NULL, '\x', 0, NULL, NULL, NULL),
	(7, 0, 7, 0, NULL, 0, 0, 0, '', NULL, NULL, '\x', 0, NULL, NULL, NULL),
	(8, 0, 8, 0, NULL, 0, 0, 0, '', NULL, NULL, '\x', 0, NULL, NULL, NULL),
	(9, 0, 9, 0, NULL, 0, 0, 0, '', NULL, NULL, '\x', 0, NULL, NULL, NULL),
	(10, 0, 10, 0, NULL, 0, 0, 0, '', NULL, NULL, '\x', 0, NULL, NULL, NULL),
	(11, 0, 11, 0, NULL, 0, 0, 0, '', NULL, NULL, '\x', 0, NULL, NULL, NULL),
	(12, 0, 12, 0, NULL, 0, 0, 0, '', NULL, NULL, '\x', 0, NULL, NULL, NULL),
	(13, 0, 13, 0, NULL, 0, 0, 0, '', NULL, NULL, '\x', 0, NULL, NULL, NULL),
	(14, 0, 14, 0, NULL, 0, 0, 0, '', NULL, NULL, '\x', 0, NULL, NULL, NULL),
	(15, 0, 15, 0, NULL, 0, 0, 0, '', NULL, NULL, '\x', 0, NULL, NULL, NULL),
	(16, 0, 16, 0, NULL, 0, 0, 0, '', NULL, NULL, '\x', 0, NULL, NULL, NULL),
	(17, 0, 17, 0, NULL, 0, 0, 0, '', NULL, NULL, '\x', 0, NULL, NULL, NULL),
	(18, 0, 18, 0, NULL, 0, 0, 0, '', NULL, NULL, '\x', 0, NULL, NULL, NULL),
	(19, 0, 19, 0, NULL, 0, 0, 0, '', NULL, NULL, '\x', 0, NULL, NULL, NULL),
	(20, 0, 20, 0, NULL, 0, 0, 0, '', NULL, NULL, '\x', 0, NULL, NULL, NULL),
	(21, 0, 21, 0, NULL, 0, 0, 0, '', NULL, NULL, '\x', 0, NULL, NULL, NULL),
	(22, 0, 22, 0, NULL, 0, 0, 0, '', NULL, NULL, '\x', 0, NULL, NULL, NULL),
	(23, 0, 23, 0, NULL, 0, 0, 0, '', NULL, NULL, '\x', 0, NULL, NULL, NULL),
	(24, 0, 24, 0, NULL, 0, 0, 0, '', NULL, NULL, '\x', 0, NULL, NULL, NULL),
	(25, 0, 25, 0, NULL, 0, 0, 0, '', NULL, NULL, '\x', 0, NULL, NULL, NULL),
	(26, 0, 26, 0, NULL, 0, 0, 0, '', NULL, NULL, '\x', 0, NULL, NULL, NULL),
	(27, 0, 27, 0, NULL, 0, 0, 0, '', NULL, NULL, '\x', 0, NULL, NULL, NULL),
	(28, 0, 28, 0, NULL, 0, 0, 0, '', NULL, NULL, '\x', 0, NULL, NULL, NULL),
	(29, 0, 29, 0, NULL, 0, 0, 0, '', NULL, NULL, '\x', 0, NULL, NULL, NULL),
	(30, 0, 30, 0, NULL, 0, 0, 0, '', NULL, NULL, '\x', 0, NULL, NULL, NULL),
	(31, 0, 31, 0, NULL, 0, 0, 0, '', NULL, NULL, '\x', 0, NULL, NULL, NULL),
	(32, 0, 32, 0, NULL, 0, 0, 0, '', NULL, NULL, '\x', 0, NULL, NULL, NULL),
	(33, 0, 33, 0, NULL, 0, 0, 0, '', NULL, NULL, '\x', 0, NULL, NULL, NULL),
	(34, 0, 34, 0, NULL, 0, 0, 0, '', NULL, NULL, '\x', 0, NULL, NULL, NULL),
	(35, 0, 35, 0, NULL, 0, 0, 0, '', NULL, NULL, '\x', 0, NULL, NULL, NULL),
	(36, 0, 36, 0, NULL, 0, 0, 0, '', NULL, NULL, '\x', 0, NULL, NULL, NULL),
	(37, 0, 37, 0, NULL, 0, 0, 0, '', NULL, NULL, '\x', 0, NULL, NULL, NULL),
	(38, 0, 38, 0, NULL, 0, 0, 0, '', NULL, NULL, '\x', 0, NULL, NULL, NULL),
	(39, 0, 39, 0, NULL, 0, 0, 0, '', NULL, NULL, '\x', 0, NULL, NULL, NULL),
	(40, 0, 40, 0, NULL, 0, 0, 0, '', NULL, NULL, '\x', 0, NULL, NULL, NULL),
	(41, 0, 41, 0, NULL, 0, 0, 0, '', NULL, NULL, '\x', 0, NULL, NULL, NULL),
	(42, 0, 42, 0, NULL, 0, 0, 0, '', NULL, NULL, '\x', 0, NULL, NULL, NULL),
	(43, 0, 43, 0, NULL, 0, 0, 0, '', NULL, NULL, '\x', 0, NULL, NULL, NULL),
	(44, 0, 44, 0, NULL, 0, 0, 0, '', NULL, NULL, '\x', 0, NULL, NULL, NULL),
	(45, 0, 45, 0, NULL, 0, 0, 0, '', NULL, NULL, '\x', 0, NULL, NULL, NULL),
	(46, 0, 46, 0, NULL, 0, 0, 0, '', NULL, NULL, '\x', 0, NULL, NULL, NULL),
	(47, 0, 47, 0, NULL, 0, 0, 0, '', NULL, NULL, '\x', 0, NULL, NULL, NULL),
	(48, 0, 48, 0, NULL, 0, 0, 0, '', NULL, NULL, '\x', 0, NULL, NULL, NULL),
	(49, 0, 49, 0, NULL, 0, 0, 0, '', NULL, NULL, '\x', 0, NULL, NULL, NULL),
	(50, 0, 50, 0, NULL, 0, 0, 0, '', NULL, NULL, '\x', 0, NULL, NULL, NULL),
	(51, 0, 51, 0, NULL, 0, 0, 0, '', NULL, NULL, '\x', 0, NULL, NULL, NULL),
	(52, 0, 52, 0, NULL, 0, 0, 0, '', NULL, NULL, '\x', 0, NULL, NULL, NULL),
	(53, 0, 53, 0, NULL, 0, 0, 0, '', NULL, NULL, '\x', 0, NULL, NULL, NULL),
	(54, 0, 54, 0, NULL, 0, 0, 0, '', NULL, NULL, '\x', 0, NULL, NULL, NULL),
	(55, 0, 55, 0, NULL, 0, 0, 0, '', NULL, NULL, '\x', 0, NULL, NULL, NULL),
	(56, 0, 56, 0, NULL, 0, 0, 0, '', NULL, NULL, '\x', 0, NULL, NULL, NULL),
	(57, 0, 57, 0, NULL, 0, 0, 0, '', NULL, NULL, '\x', 0, NULL, NULL, NULL),
	(58, 0, 58, 0, NULL, 0, 0, 0, '', NULL, NULL, '\x', 0, NULL, NULL, NULL),
	(59, 0, 59, 0, NULL, 0, 0, 0, '', NULL, NULL, '\x', 0, NULL, NULL, NULL),
	(60, 0, 60, 0, NULL, 0, 0, 0, '', NULL, NULL, '\x', 0, NULL, NULL, NULL),
	(61, 0, 61, 0, NULL, 0, 0, 0, '', NULL, NULL, '\x', 0, NULL, NULL, NULL),
	(62, 0, 62, 0, NULL, 0, 0, 0, '', NULL, NULL, '\x', 0, NULL, NULL, NULL),
	(63, 0, 63, 0, NULL, 0, 0, 0, '', NULL, NULL, '\x', 0, NULL, NULL, NULL),
	(64, 0, 64, 0, NULL, 0, 0, 0, '', NULL, NULL, '\x', 0, NULL, NULL, NULL),
	(65, 0, 65, 0, NULL, 0, 0, 0, '', NULL, NULL, '\x', 0, NULL, NULL, NULL),
	(66, 0, 66, 0, NULL, 0, 0, 0, '', NULL, NULL, '\x', 0, NULL, NULL, NULL),
	(67, 0, 67, 0, NULL, 0, 0, 0, '', NULL, NULL, '\x', 0, NULL, NULL, NULL),
	(68, 0, 68, 0, NULL, 0, 0, 0, '', NULL, NULL, '\x', 0, NULL, NULL, NULL),
	(69, 0, 69, 0, NULL, 0, 0, 0, '', NULL, NULL, '\x', 0, NULL, NULL, NULL),
	(70, 0, 70, 0, NULL, 0, 0, 0, '', NULL, NULL, '\x', 0, NULL, NULL, NULL),
	(71, 0, 71, 0, NULL, 0, 0, 0, '', NULL, NULL, '\x', 0, NULL, NULL, NULL),
	(72, 0, 72, 0, NULL, 0, 0, 0, '', NULL, NULL, '\x', 0, NULL, NULL, NULL),
	(73, 0, 73, 0, NULL, 0, 0, 0, '', NULL, NULL, '\x', 0, NULL, NULL, NULL),
	(74, 0, 74, 0, NULL, 0, 0, 0, '', NULL, NULL, '\x', 0, NULL, NULL, NULL),
	(75, 0, 75, 0, NULL, 0, 0, 0, '', NULL, NULL, '\x', 0, NULL, NULL, NULL),
	(76, 0, 76, 0, NULL, 0, 0, 0, '', NULL, NULL, '\x', 0, NULL, NULL, NULL),
	(77, 0, 77, 0, NULL, 0, 0, 0, '', NULL, NULL, '\x', 0, NULL, NULL, NULL),
	(78, 0, 78, 0, NULL, 0, 0, 0, '', NULL, NULL, '\x', 0, NULL, NULL, NULL),
	(79, 0, 79, 0, NULL, 0, 0, 0, '', NULL, NULL, '\x', 0, NULL, NULL, NULL),
	(80, 0, 80, 0, NULL, 0, 0, 0, '', NULL, NULL, '\x', 0, NULL, NULL, NULL),
	(81, 0, 81, 0, NULL, 0, 0, 0, '', NULL, NULL, '\x', 0, NULL, NULL, NULL),
	(82, 0, 82, 0, NULL, 0, 0, 0, '', NULL, NULL, '\x', 0, NULL, NULL, NULL),
	(83, 0, 83, 0, NULL, 0, 0, 0, '', NULL, NULL, '\x', 0, NULL, NULL, NULL),
	(84, 0, 84, 0, NULL, 0, 0, 0, '', NULL, NULL, '\x', 0, NULL, NULL, NULL),
	(85, 0, 85, 0, NULL, 0, 0, 0, '', NULL, NULL, '\x', 0, NULL, NULL, NULL),
	(86, 0, 86, 0, NULL, 0, 0, 0, '', NULL, NULL, '\x', 0, NULL, NULL, NULL),
	(87, 0, 87, 0, NULL, 0, 0, 0, '', NULL, NULL, '\x', 0, NULL, NULL, NULL),
	(88, 0, 88, 0, NULL, 0, 0, 0, '', NULL, NULL, '\x', 0, NULL, NULL, NULL),
	(89, 0, 89, 0, NULL, 0, 0, 0, '', NULL, NULL, '\x', 0, NULL, NULL, NULL),
	(90, 0, 90, 0, NULL, 0, 0, 0, '', NULL, NULL, '\x', 0, NULL, NULL, NULL),
	(91, 0, 91, 0, NULL, 0, 0, 0, '', NULL, NULL, '\x', 0, NULL, NULL, NULL),
	(92, 0, 92, 0, NULL, 0, 0, 0, '', NULL, NULL, '\x', 0, NULL, NULL, NULL),
	(93, 0, 93, 0, NULL, 0, 0, 0, '', NULL, NULL, '\x', 0, NULL, NULL, NULL),
	(94, 0, 94, 0, NULL, 0, 0, 0, '', NULL, NULL, '\x', 0, NULL, NULL, NULL),
	(95, 0, 95, 0, NULL, 0, 0, 0, '', NULL, NULL, '\x', 0, NULL, NULL, NULL),
	(96, 0, 96, 0, NULL, 0, 0, 0, '', NULL, NULL, '\x', 0, NULL, NULL, NULL),
	(97, 0, 97, 0, NULL, 0, 0, 0, '', NULL, NULL, '\x', 0, NULL, NULL, NULL),
	(98, 0, 98, 0, NULL, 0, 0, 0, '', NULL, NULL, '\x', 0, NULL, NULL, NULL),
	(99, 0, 99, 0, NULL, 0, 0, 0, '', NULL, NULL, '\x', 0, NULL, NULL, NULL),
	(100, 0, 100, 0, NULL, 0, 0, 0, '', NULL, NULL, '\x', 0, NULL, NULL, NULL),
	(929946800096284672, 1799553396722, 929946800096284672, 1799553396722, NULL, 16, 0, 0, 'timed-out', NULL, '\x0200000015000100020001000000164d65737361676544656475706c69636174696f6e4964000000056669727374000000046b696e6400000006537472696e670000000b6e61c3af766520f09f9982000000037261770000000642696e61727900000003000102', '\x6669727374', 14, NULL, NULL, NULL),
	(929946800272445440, 1799553396722, 929946800272445440, 1799553396722, NULL, 16, 0, 0, 'timed-out', NULL, '\x0200000015000100020001000000164d65737361676544656475706c69636174696f6e4964000000067365636f6e64000000046b696e6400000006537472696e670000000b6e61c3af766520f09f9982000000037261770000000642696e61727900000003000102', '\x7365636f6e64', 14, NULL, NULL, NULL),
	(929946797349015552, 1799553396722, 929946797349015552, 1799553396722, 1799553396722, 15, 2, 2, 'dead', 'orders.fifo', '\x0200000015000100020001000000164d65737361676544656475706c69636174696f6e49640000000464656164000000046b696e6400000006537472696e670000000b6e61c3af766520f09f9982000000037261770000000642696e61727900000003000102', '\x64656164', 13, NULL, NULL, '\x0021ffffffff000001a2fdbdaff2000001a2fdbdaff206000001a2fdbdaff20000002a00000002000001a2fdbdaff2000001a2fdbdaff201000001a2fdbdaff2093132372e302e302e3100002a00000001000001a2fdbdaff2000001a2fdbdaff201000001a2fdbdaff2093132372e302e302e3100'),
	(929946798598918144, 1799553996722, 929946798598918144, 1799553396722, 1799553396722, 16, 1, 0, 'deleted', NULL, '\x0200000015000100020001000000164d65737361676544656475706c69636174696f6e49640000000764656c65746564000000046b696e6400000006537472696e670000000b6e61c3af766520f09f9982000000037261770000000642696e61727900000003000102', '\x64656c65746564', 14, 7401855103809333139, false, '\x002a00000001000001a2fdc6d7b2000000000000000000000001a2fdbdaff2093132372e302e302e3100'),
	(929946791552487424, 1799553396633, 929946791552487424, 1799553392633, NULL, 11, 0, 0, 'dead', 'mails-fifo', '\x0200000000000300000000000e4d65737361676547726f7570496400000004646561640000000c444c51536f7572636541726e000000336163733a6d6e733a636e2d6c6f63616c3a313233343536373839303132333435363a7175657565732f6d61696c732d6669666f00000012444c514f726967696e4d6573736167654964000000204139323638354144303743324638313838314332453831384135433135303030', '\x64656164', 9, NULL, NULL, '\x0021ffffffff000001a2fdbdaf99000001a2fdbdaf9906000001a2fdbdaf990000002a00000002000001a2fdbdabb1000001a2fdbda7c902000001a2fdbda7c9093132372e302e302e3100002a00000001000001a2fdbda3e1000001a2fdbd9ff902000001a2fdbd9ff9093132372e302e302e3100'),
	(929946792219381760, 1799553996633, 929946792219381760, 1799553396633, 1799553396633, 12, 1, 0, 'deleted', NULL, '\x0200000000000100000000000e4d65737361676547726f757049640000000764656c65746564', '\x64656c65746564', 10, 624533580204963608, false, '\x002a00000001000001a2fdc6d759000000000000000000000001a2fdbdaf99093132372e302e302e3100'),
	(929946792638812160, 1799553996633, 929946792638812160, 1799553396633, 1799553396633, 12, 1, 0, 'extended', NULL, '\x0200000000000100000000000e4d65737361676547726f7570496400000008657874656e646564', '\x657874656e646564', 10, 2113318225166819738, false, '\x002a00000001000001a2fdc6d759000000000000000000000001a2fdbdaf99093132372e302e302e3100'),
	(929946792999522304, 1799553396633, 929946792999522304, 1799553396633, NULL, 12, 0, 0, 'low', NULL, '\x0200000000000100000000000e4d65737361676547726f75704964000000036c6f77', '\x6c6f77', 10, NULL, NULL, NULL),
	(929946793108574208, 1799553396633, 929946793108574208, 1799553396633, NULL, 12, 0, 0, 'high', NULL, '\x0200000000000100000000000e4d65737361676547726f757049640000000468696768', '\x68696768', 10, NULL, NULL, NULL),
	(929946793209237504, 1799553396633, 929946793209237504, 1799553396633, NULL, 12, 0, 0, 'delayed', NULL, '\x0200000000000100000000000e4d65737361676547726f757049640000000764656c61796564', '\x64656c61796564', 10, NULL, NULL, NULL),
	(929946798993182720, 1799553996722, 929946798993182720, 1799553396722, 1799553396722, 16, 1, 0, 'released', NULL, '\x0200000015000100020001000000164d65737361676544656475706c69636174696f6e49640000000872656c6561736564000000046b696e6400000006537472696e670000000b6e61c3af766520f09f9982000000037261770000000642696e61727900000003000102', '\x72656c6561736564', 14, 873689039179342310, false, '\x002a00000001000001a2fdc6d7b2000000000000000000000001a2fdbdaff2093132372e302e302e3100'),
	(929946800461189120, 1799553396722, 929946800461189120, 1799553396722, NULL, 16, 0, 0, 'timed-out', NULL, '\x0200000015000100020001000000164d65737361676544656475706c69636174696f6e4964000000057468697264000000046b696e6400000006537472696e670000000b6e61c3af766520f09f9982000000037261770000000642696e61727900000003000102', '\x7468697264', 14, NULL, NULL, NULL),
	(929946799295172608, 1799553996722, 929946799295172608, 1799553396722, 1799553396722, 16, 1, 0, 'timed-out', NULL, '\x0200000015000100020001000000164d65737361676544656475706c69636174696f6e49640000000974696d65642d6f7574000000046b696e6400000006537472696e670000000b6e61c3af766520f09f9982000000037261770000000642696e61727900000003000102', '\x74696d65642d6f7574', 14, -8411154247557304106, false, '\x002a00000001000001a2fdc6d7b2000000000000000000000001a2fdbdaff2093132372e302e302e3100'),
	(908151189213184, 1799553996736, 929946817754304512, 1799553396736, 1799553396736, 20, 1, 0, 'released', NULL, '\x02000000090000000100000000046b696e6400000000000000056f72646572', '\x72656c6561736564', 17, 609002721438825143, false, '\x002a00000001000001a2fdc6d7c0000000000000000000000001a2fdbdb000093132372e302e302e3100'),
	(908151189118976, 1799553996736, 929946817657835520, 1799553396736, 1799553396736, 20, 1, 0, 'deleted', NULL, '\x02000000090000000100000000046b696e6400000000000000056f72646572', '\x64656c65746564', 17, -6573647141707315565, false, '\x002a00000001000001a2fdc6d7c0000000000000000000000001a2fdbdb000093132372e302e302e3100'),
	(908151189463040, 1799553996736, 929946818010157056, 1799553396736, 1799553396736, 20, 1, 0, 'timed-out', NULL, '\x02000000090000000100000000046b696e6400000000000000056f72646572', '\x74696d65642d6f7574', 17, -6991722420845543364, false, '\x002a00000001000001a2fdc6d7c0000000000000000000000001a2fdbdb000093132372e302e302e3100'),
	(908151188901888, 1799553396736, 929946817435537408, 1799553396736, 1799553396736, 21, 2, 2, 'dead', NULL, '\x02000000090000000100000000046b696e6400000000000000056f72646572', '\x64656164', 17, NULL, NULL, '\x0021ffffffff000001a2fdbdb000000001a2fdbdb00006000001a2fdbdb0000000002a00000002000001a2fdbdb000000001a2fdbdb00001000001a2fdbdb000093132372e302e302e3100002a00000001000001a2fdbdb000000001a2fdbdb00001000001a2fdbdb000093132372e302e302e3100'),
	(908151190745088, 1799553396736, 929946819322974208, 1799553396736, NULL, 20, 0, 0, 'timed-out', NULL, '\x02000000090000000100000000046b696e6400000000000000056f72646572', '\x6669727374', 17, NULL, NULL, NULL),
	(908151191281664, 1799553396736, 929946819872428032, 1799553396736, NULL, 20, 0, 0, 'timed-out', NULL, '\x02000000090000000100000000046b696e6400000000000000056f72646572', '\x7365636f6e64', 17, NULL, NULL, NULL),
	(929946876323565568, 1799553396633, 929946876323565568, 1799553396633, NULL, 54, 0, 0, 'customer', NULL, '\x0200000000000200000000000e4d65737361676547726f7570496400000008637573746f6d657200000012706f6c7971756575653a7265706c61794f660000002539323939343638373436373130303937393220393239393436383734363731303039373932', '\x6669727374', 41, NULL, NULL, NULL),
	(929946876323565569, 1799553396633, 929946876323565569, 1799553396633, NULL, 54, 0, 0, 'customer', NULL, '\x0200000000000200000000000e4d65737361676547726f7570496400000008637573746f6d657200000012706f6c7971756575653a7265706c61794f660000002539323939343638373439373731393339383420393239393436383734393737313933393834', '\x7365636f6e64', 41, NULL, NULL, NULL),
	(908151241617408, 1799553396736, 929946871416229888, 1799553396736, NULL, 51, 0, 0, 'customer', NULL, '\x02000000000001000000000012706f6c7971756575653a7265706c61794f660000002239323939343638363739353137333437383420393038313531323338323334313132', '\x6669727374', 39, NULL, NULL, NULL),
	(908151241617409, 1799553396736, 929946871416229889, 1799553396736, NULL, 51, 0, 0, 'customer', NULL, '\x02000000000001000000000012706f6c7971756575653a7265706c61794f660000002239323939343638363837303235313532303020393038313531323338393637323936', '\x7365636f6e64', 39, NULL, NULL, NULL),
	(929946883437105152, 1799553396722, 929946883437105152, 1799553396722, NULL, 56, 0, 0, 'customer', NULL, '\x020000000000010000000000164d65737361676544656475706c69636174696f6e496400000012363836353663363432303632363136333662', '\x68656c64206261636b', 43, NULL, NULL, NULL),
	(929946883579711488, 1799553396722, 929946883579711488, 1799553396722, NULL, 64, 0, 0, 'customer', NULL, '\x020000000000010000000000164d65737361676544656475706c69636174696f6e496400000012363836353663363432303632363136333662', '\x68656c64206261636b', 49, NULL, NULL, NULL),
	(908151257423872, 1799553396736, 929946887602049024, 1799553396736, NULL, 60, 0, 0, 'customer', NULL, NULL, '\x68656c64206261636b', 45, NULL, NULL, NULL),
	(908151257784320, 1799553396736, 929946887971147776, 1799553396736, NULL, 67, 0, 0, 'customer', NULL, NULL, '\x68656c64206261636b', 51, NULL, NULL, NULL),
	(929946889904721920, 1799553396633, 929946889904721920, 1799553396633, NULL, 62, 0, 0, 'customer', NULL, '\x0200000000000100000000000e4d65737361676547726f7570496400000008637573746f6d6572', '\x68656c64206261636b', 47, NULL, NULL, NULL),
	(929946890022162432, 1799553396633, 929946890022162432, 1799553396633, NULL, 70, 0, 0, 'customer', NULL, '\x0200000000000100000000000e4d65737361676547726f7570496400000008637573746f6d6572', '\x68656c64206261636b', 53, NULL, NULL, NULL),
	(929946894543622144, 1799553396722, 929946894543622144, 1799553396722, 1799553396722, 76, 1, 0, 'retried', NULL, '\x020000000000010000000000164d65737361676544656475706c69636174696f6e49640000002237373732366636653637323036313665363432303732363537343732363936353634', '\x77726f6e6720616e642072657472696564', 56, 5382277136949594426, false, '\x002a00000001000001a2fdbdaff2000001a2fdbdaff204000001a2fdbdaff2093132372e302e302e3100'),
	(929946894937886720, 1799553396722, 929946894937886720, 1799553396722, NULL, 76, 0, 0, 'right', NULL, '\x020000000000010000000000164d65737361676544656475706c69636174696f6e49640000000a37323639363736383734', '\x7269676874', 56, NULL, NULL, NULL),
	(929946895021772800, 1799553396722, 929946895021772800, 1799553396722, NULL, 76, 0, 0, 'wrong', NULL, '\x020000000000010000000000164d65737361676544656475706c69636174696f6e49640000000a37373732366636653637', '\x77726f6e67', 56, NULL, NULL, NULL),
	(929946895965491200, 1799553396722, 929946895965491200, 1799553396722, NULL, 76, 0, 0, 'later', NULL, '\x020000000000010000000000164d65737361676544656475706c69636174696f6e4964000000203737373236663665363732633230363237353734323036633631373436353732', '\x77726f6e672c20627574206c61746572', 56, NULL, NULL, NULL),
	(929946910297427968, 1799553396722, 929946910297427968, 1799553396722, NULL, 84, 0, 0, 'customer', NULL, '\x020000000000010000000000164d65737361676544656475706c69636174696f6e49640000003a37623232363336393734373932323361323032323463363936643631323232633230323236653735366436323635373232323361323033323764', '\x7b2263697479223a20224c696d61222c20226e756d626572223a20327d', 62, NULL, NULL, NULL),
	(929946910347759616, 1799553396722, 929946910347759616, 1799553396722, NULL, 84, 0, 0, 'customer', NULL, '\x020000000000010000000000164d65737361676544656475706c69636174696f6e49640000003a37623232363336393734373932323361323032323466373336633666323232633230323236653735366436323635373232323361323033333764', '\x7b2263697479223a20224f736c6f222c20226e756d626572223a20337d', 62, NULL, NULL, NULL),
	(929946862302007296, 1799553396722, 929946862302007296, 1799553396722, NULL, 48, 0, 0, 'customer', NULL, '\x020000000000020000000000164d65737361676544656475706c69636174696f6e49640000000a3636363937323733373400000012706f6c7971756575653a7265706c61794f660000002539323939343638363033373236323734353620393239393436383630333732363237343536', '\x6669727374', 37, NULL, NULL, NULL),
	(929946862302007297, 1799553396722, 929946862302007297, 1799553396722, NULL, 48, 0, 0, 'customer', NULL, '\x020000000000020000000000164d65737361676544656475706c69636174696f6e49640000000c37333635363336663665363400000012706f6c7971756575653a7265706c61794f660000002539323939343638363037303831373137373620393239393436383630373038313731373736', '\x7365636f6e64', 37, NULL, NULL, NULL),
	(908151268446208, 1799553396736, 929946898888921088, 1799553396736, 1799553396736, 79, 1, 0, 'retried', NULL, NULL, '\x77726f6e6720616e642072657472696564', 58, 6038583948426592346, false, '\x002a00000001000001a2fdbdb000000001a2fdbdb00004000001a2fdbdb000093132372e302e302e3100'),
	(908151269502976, 1799553396736, 929946899971051520, 1799553396736, NULL, 79, 0, 0, 'right', NULL, NULL, '\x7269676874', 58, NULL, NULL, NULL),
	(908151269732352, 1799553396736, 929946900205932544, 1799553396736, NULL, 79, 0, 0, 'wrong', NULL, NULL, '\x77726f6e67', 58, NULL, NULL, NULL),
	(908151270379520, 1799553396736, 929946900868632576, 1799553396736, NULL, 79, 0, 0, 'later', NULL, NULL, '\x77726f6e672c20627574206c61746572', 58, NULL, NULL, NULL),
	(929946902143700992, 1799553396633, 929946902143700992, 1799553396633, 1799553396633, 82, 1, 0, 'retried', NULL, '\x0200000000000100000000000e4d65737361676547726f757049640000000772657472696564', '\x77726f6e6720616e642072657472696564', 60, 982155214396062920, false, '\x002a00000001000001a2fdbdaf99000001a2fdbdaf9904000001a2fdbdaf99093132372e302e302e3100'),
	(929946902789623808, 1799553396633, 929946902789623808, 1799553396633, NULL, 82, 0, 0, 'right', NULL, '\x0200000000000100000000000e4d65737361676547726f75704964000000057269676874', '\x7269676874', 60, NULL, NULL, NULL),
	(929946902928035840, 1799553396633, 929946902928035840, 1799553396633, NULL, 82, 0, 0, 'wrong', NULL, '\x0200000000000100000000000e4d65737361676547726f757049640000000577726f6e67', '\x77726f6e67', 60, NULL, NULL, NULL),
	(929946903406186496, 1799553396633, 929946903406186496, 1799553396633, NULL, 82, 0, 0, 'later', NULL, '\x0200000000000100000000000e4d65737361676547726f75704964000000056c61746572', '\x77726f6e672c20627574206c61746572', 60, NULL, NULL, NULL),
	(929946910452617216, 1799553396722, 929946910452617216, 1799553396722, NULL, 84, 0, 0, 'customer', NULL, '\x020000000000010000000000164d65737361676544656475706c69636174696f6e49640000003a37623232363336393734373932323361323032323466373336633666323232633230323236653735366436323635373232323361323033353764', '\x7b2263697479223a20224f736c6f222c20226e756d626572223a20357d', 62, NULL, NULL, NULL),
	(929946914751778816, 1799553396722, 929946914751778816, 1799553396722, NULL, 84, 0, 0, 'customer', NULL, '\x020000000000010000000000164d65737361676544656475706c69636174696f6e49640000003a37623232363336393734373932323361323032323466373336633666323232633230323236653735366436323635373232323361323033363764', '\x7b2263697479223a20224f736c6f222c20226e756d626572223a20367d', 62, NULL, NULL, NULL),
	(908151289348096, 1799553396736, 929946920292454400, 1799553396736, NULL, 88, 0, 0, 'customer', NULL, NULL, '\x7b2263697479223a20224c696d61222c20226e756d626572223a20327d', 64, NULL, NULL, NULL),
	(908151289511936, 1799553396736, 929946920460226560, 1799553396736, NULL, 88, 0, 0, 'customer', NULL, NULL, '\x7b2263697479223a20224f736c6f222c20226e756d626572223a20337d', 64, NULL, NULL, NULL),
	(908151289892864, 1799553396736, 929946920850296832, 1799553396736, NULL, 88, 0, 0, 'customer', NULL, NULL, '\x7b2263697479223a20224f736c6f222c20226e756d626572223a20357d', 64, NULL, NULL, NULL),
	(908151293194240, 1799553396736, 929946924230905856, 1799553396736, NULL, 88, 0, 0, 'customer', NULL, NULL, '\x7b2263697479223a20224f736c6f222c20226e756d626572223a20367d', 64, NULL, NULL, NULL),
	(929946929310208000, 1799553396633, 929946929310208000, 1799553396633, NULL, 90, 0, 0, 'customer', NULL, '\x0200000000000100000000000e4d65737361676547726f7570496400000008637573746f6d6572', '\x7b2263697479223a20224c696d61222c20226e756d626572223a20327d', 66, NULL, NULL, NULL),
	(929946929444425728, 1799553396633, 929946929444425728, 1799553396633, NULL, 90, 0, 0, 'customer', NULL, '\x0200000000000100000000000e4d65737361676547726f7570496400000008637573746f6d6572', '\x7b2263697479223a20224f736c6f222c20226e756d626572223a20337d', 66, NULL, NULL, NULL),
	(929946929649946624, 1799553396633, 929946929649946624, 1799553396633, NULL, 90, 0, 0, 'customer', NULL, '\x0200000000000100000000000e4d65737361676547726f7570496400000008637573746f6d6572', '\x7b2263697479223a20224f736c6f222c20226e756d626572223a20357d', 66, NULL, NULL, NULL),
	(929946933810696192, 1799553396633, 929946933810696192, 1799553396633, NULL, 90, 0, 0, 'customer', NULL, '\x0200000000000100000000000e4d65737361676547726f7570496400000008637573746f6d6572', '\x7b2263697479223a20224f736c6f222c20226e756d626572223a20367d', 66, NULL, NULL, NULL),
	(929946942757146624, 1799553396722, 929946942757146624, 1799553396722, NULL, 92, 0, 0, 'customer', NULL, '\x020000000000020000000000164d65737361676544656475706c69636174696f6e49640000000e366637323634363537323230333100000012706f6c7971756575653a7265706c61794f660000002539323939343639333834303736353333373620393239393436393338343037363533333736', '\x6f726465722031', 68, NULL, NULL, NULL),
	(929946963103715328, 1799553396633, 929946963103715328, 1799553396633, NULL, 98, 0, 0, 'customer', NULL, '\x0200000000000200000000000e4d65737361676547726f7570496400000008637573746f6d657200000012706f6c7971756575653a7265706c61794f660000002539323939343639353833333035393733373620393239393436393538333330353937333736', '\x6f726465722031', 72, NULL, NULL, NULL),
	(908151321104384, 1799553396736, 929946952810893312, 1799553396736, NULL, 96, 0, 0, 'customer', NULL, '\x02000000000001000000000012706f6c7971756575653a7265706c61794f660000002239323939343639343830363731333534383820393038313531333136343731383038', '\x6f726465722031', 70, NULL, NULL, NULL);
INSERT INTO public.fifo_message_group VALUES
	(1, 0, 0, 0, NULL, 0, '1', 0),
	(2, 0, 0, 0, NULL, 0, '2', 0),
	(3, 0, 0, 0, NULL, 0, '3', 0),
	(4, 0, 0, 0, NULL, 0, '4', 0),
	(5, 0, 0, 0, NULL, 0, '5', 0),
	(6, 0, 0, 0, NULL, 0, '6', 0),
	(7, 0, 0, 0, NULL, 0, '7', 0),
	(8, 0, 0, 0, NULL, 0, '8', 0),
	(9, 0, 0, 0, NULL, 0, '9', 0),
	(10, 0, 0, 0, NULL, 0, '10', 0),
	(11, 0, 0, 0, NULL, 0, '11', 0),
	(12, 0, 0, 0, NULL, 0, '12', 0),
	(13, 0, 0, 0, NULL, 0, '13', 0),
	(14, 0, 0, 0, NULL, 0, '14', 0),
	(15, 0, 0, 0, NULL, 0, '15', 0),
	(16, 0, 0, 0, NULL, 0, '16', 0),
	(17, 0, 0, 0, NULL, 0, '17', 0),
	(18, 0, 0, 0, NULL, 0, '18', 0),
	(19, 0, 0, 0, NULL, 0, '19', 0),
	(20, 0, 0, 0, NULL, 0, '20', 0),
	(21, 0, 0, 0, NULL, 0, '21', 0),
	(22, 0, 0, 0, NULL, 0, '22', 0),
	(23, 0, 0, 0, NULL, 0, '23', 0),
	(24, 0, 0, 0, NULL, 0, '24', 0),
	(25, 0, 0, 0, NULL, 0, '25', 0),
	(26, 0, 0, 0, NULL, 0, '26', 0),
	(27, 0, 0, 0, NULL, 0, '27', 0),
	(28, 0, 0, 0, NULL, 0, '28', 0),
	(29, 0, 0, 0, NULL, 0, '29', 0),
	(30, 0, 0, 0, NULL, 0, '30', 0),
	(31, 0, 0, 0, NULL, 0, '31', 0),
	(32, 0, 0, 0, NULL, 0, '32', 0),
	(33, 0, 0, 0, NULL, 0, '33', 0),
	(34, 0, 0, 0, NULL, 0, '34', 0),
	(35, 0, 0, 0, NULL, 0, '35', 0),
	(36, 0, 0, 0, NULL, 0, '36', 0),
	(37, 0, 0, 0, NULL, 0, '37', 0),
	(38, 0, 0, 0, NULL, 0, '38', 0),
	(39, 0, 0, 0, NULL, 0, '39', 0),
	(40, 0, 0, 0, NULL, 0, '40', 0),
	(41, 0, 0, 0, NULL, 0, '41', 0),
	(42, 0, 0, 0, NULL, 0, '42', 0),
	(43, 0, 0, 0, NULL, 0, '43', 0),
	(44, 0, 0, 0, NULL, 0, '44', 0),
	(45, 0, 0, 0, NULL, 0, '45', 0),
	(46, 0, 0, 0, NULL, 0, '46', 0),
	(47, 0, 0, 0, NULL, 0, '47', 0),
	(48, 0, 0, 0, NULL, 0, '48', 0),
	(49, 0, 0, 0, NULL, 0, '49', 0),
	(50, 0, 0, 0, NULL, 0, '50', 0),
	(51, 0, 0, 0, NULL, 0, '51', 0),
	(52, 0, 0, 0, NULL, 0, '52', 0),
	(53, 0, 0, 0, NULL, 0, '53', 0),
	(54, 0, 0, 0, NULL, 0, '54', 0),
	(55, 0, 0, 0, NULL, 0, '55', 0),
	(56, 0, 0, 0, NULL, 0, '56', 0),
	(57, 0, 0, 0, NULL, 0, '57', 0),
	(58, 0, 0, 0, NULL, 0, '58', 0),
	(59, 0, 0, 0, NULL, 0, '59', 0),
	(60, 0, 0, 0, NULL, 0, '60', 0),
	(61, 0, 0, 0, NULL, 0, '61', 0),
	(62, 0, 0, 0, NULL, 0, '62', 0),
	(63, 0, 0, 0, NULL, 0, '63', 0),
	(64, 0, 0, 0, NULL, 0, '64', 0),
	(65, 0, 0, 0, NULL, 0, '65', 0),
	(66, 0, 0, 0, NULL, 0, '66', 0),
	(67, 0, 0, 0, NULL, 0, '67', 0),
	(68, 0, 0, 0, NULL, 0, '68', 0),
	(69, 0, 0, 0, NULL, 0, '69', 0),
	(70, 0, 0, 0, NULL, 0, '70', 0),
	(71, 0, 0, 0, NULL, 0, '71', 0),
	(72, 0, 0, 0, NULL, 0, '72', 0),
	(73, 0, 0, 0, NULL, 0, '73', 0),
	(74, 0, 0, 0, NULL, 0, '74', 0),
	(75, 0, 0, 0, NULL, 0, '75', 0),
	(76, 0, 0, 0, NULL, 0, '76', 0),
	(77, 0, 0, 0, NULL, 0, '77', 0),
	(78, 0, 0, 0, NULL, 0, '78', 0),
	(79, 0, 0, 0, NULL, 0, '79', 0),
	(80, 0, 0, 0, NULL, 0, '80', 0),
	(81, 0, 0, 0, NULL, 0, '81', 0),
	(82, 0, 0, 0, NULL, 0, '82', 0),
	(83, 0, 0, 0, NULL, 0, '83', 0),
	(84, 0, 0, 0, NULL, 0, '84', 0),
	(85, 0, 0, 0, NULL, 0, '85', 0),
	(86, 0, 0, 0, NULL, 0, '86', 0),
	(87, 0, 0, 0, NULL, 0, '87', 0),
	(88, 0, 0, 0, NULL, 0, '88', 0),
	(89, 0, 0, 0, NULL, 0, '89', 0),
	(90, 0, 0, 0, NULL, 0, '90', 0),
	(91, 0, 0, 0, NULL, 0, '91', 0),
	(92, 0, 0, 0, NULL, 0, '92', 0),
	(93, 0, 0, 0, NULL, 0, '93', 0),
	(94, 0, 0, 0, NULL, 0, '94', 0),
	(95, 0, 0, 0, NULL, 0, '95', 0),
	(96, 0, 0, 0, NULL, 0, '96', 0),
	(97, 0, 0, 0, NULL, 0, '97', 0),
	(98, 0, 0, 0, NULL, 0, '98', 0),
	(99, 0, 0, 0, NULL, 0, '99', 0),
	(100, 0, 0, 0, NULL, 0, '100', 0),
	(929946791552487424, 1799553396633, 929946791552487424, 0, NULL, 11, 'dead', 9),
	(929946789329506309, 9000001799553396633, 929946789329506304, 929946789329506304, NULL, 12, 'dead', 10),
	(929946792219381761, 1799553996633, 929946792219381760, 929946792219381760, NULL, 12, 'deleted', 10),
	(929946792638812161, 1799553996633, 929946792638812160, 929946792638812160, NULL, 12, 'extended', 10),
	(929946792999522304, 1799553396633, 929946792999522304, 0, NULL, 12, 'low', 10),
	(929946793108574208, 1799553396633, 929946793108574208, 0, NULL, 12, 'high', 10),
	(929946793209237504, 1799553396633, 929946793209237504, 0, NULL, 12, 'delayed', 10),
	(929946797349015552, 1799553396722, 929946797349015552, 0, NULL, 15, 'dead', 13),
	(929946797349015558, 9000001799553396722, 929946797349015552, 929946797349015552, NULL, 16, 'dead', 14),
	(929946798598918145, 1799553996722, 929946798598918144, 929946798598918144, NULL, 16, 'deleted', 14),
	(929946798993182721, 1799553996722, 929946798993182720, 929946798993182720, NULL, 16, 'released', 14),
	(929946839313027079, 9000001799553396722, 929946840952999936, 929946840952999936, NULL, 40, 'customer', 31),
	(929946841418567681, 9000001799553396722, 929946841418567680, 0, NULL, 40, 'other', 31),
	(908151217770503, 9000001799553396736, 908151219515392, 908151219515392, NULL, 43, 'customer', 33),
	(908151220727809, 9000001799553396736, 908151220727808, 0, NULL, 43, 'other', 33),
	(929946853577854983, 9000001799553396633, 929946854571905024, 929946854571905024, NULL, 46, 'customer', 35),
	(929946854928420865, 9000001799553396633, 929946854928420864, 0, NULL, 46, 'other', 35),
	(929946860372627462, 1799553396722, 929946862302007296, 929946860708171776, NULL, 48, 'customer', 37),
	(908151238234118, 1799553396736, 908151241617408, 908151238967296, NULL, 51, 'customer', 39),
	(929946799295172609, 1799553996722, 929946799295172608, 929946799295172608, NULL, 16, 'timed-out', 14),
	(908151188901888, 1799553396736, 908151188901888, 0, NULL, 21, 'dead', 17),
	(908151188901893, 9000001799553396736, 908151188901888, 908151188901888, NULL, 20, 'dead', 17),
	(908151189118977, 1799553996736, 908151189118976, 908151189118976, 1799553996736, 20, 'deleted', 17),
	(908151189213185, 1799553996736, 908151189213184, 908151189213184, 1799553996736, 20, 'released', 17),
	(908151189463041, 1799553996736, 908151189463040, 908151189463040, 1799553996736, 20, 'timed-out', 17),
	(929946874671009798, 1799553396633, 929946876323565568, 929946874977193984, NULL, 54, 'customer', 41),
	(929946883437105152, 1799553396722, 929946883437105152, 0, NULL, 56, 'customer', 43),
	(929946883579711488, 1799553396722, 929946883579711488, 0, NULL, 64, 'customer', 49),
	(908151257423872, 1799553396736, 908151257423872, 0, NULL, 60, 'customer', 45),
	(908151257784320, 1799553396736, 908151257784320, 0, NULL, 67, 'customer', 51),
	(929946889904721920, 1799553396633, 929946889904721920, 0, NULL, 62, 'customer', 47),
	(929946890022162432, 1799553396633, 929946890022162432, 0, NULL, 70, 'customer', 53),
	(929946894543622146, 1799553396722, 929946894543622144, 929946894543622144, NULL, 76, 'retried', 56),
	(929946894937886720, 1799553396722, 929946894937886720, 0, NULL, 76, 'right', 56),
	(929946895021772800, 1799553396722, 929946895021772800, 0, NULL, 76, 'wrong', 56),
	(929946895965491200, 1799553396722, 929946895965491200, 0, NULL, 76, 'later', 56),
	(908151268446210, 1799553396736, 908151268446208, 908151268446208, 1799553396736, 79, 'retried', 58),
	(908151269502976, 1799553396736, 908151269502976, 0, NULL, 79, 'right', 58),
	(908151269732352, 1799553396736, 908151269732352, 0, NULL, 79, 'wrong', 58),
	(908151270379520, 1799553396736, 908151270379520, 0, NULL, 79, 'later', 58),
	(929946902143700994, 1799553396633, 929946902143700992, 929946902143700992, NULL, 82, 'retried', 60),
	(929946902789623808, 1799553396633, 929946902789623808, 0, NULL, 82, 'right', 60),
	(929946902928035840, 1799553396633, 929946902928035840, 0, NULL, 82, 'wrong', 60),
	(929946903406186496, 1799553396633, 929946903406186496, 0, NULL, 82, 'later', 60),
	(929946910179987458, 1799553396722, 929946910297427968, 0, NULL, 84, 'customer', 62),
	(908151288999938, 1799553396736, 908151289348096, 0, NULL, 88, 'customer', 64),
	(929946929083715586, 1799553396633, 929946929310208000, 0, NULL, 90, 'customer', 66),
	(929946938407653388, 1799553396722, 929946942757146624, 929946940139900928, NULL, 92, 'customer', 68),
	(908151316471820, 1799553396736, 908151321104384, 908151318835200, NULL, 96, 'customer', 70),
	(929946958330597388, 1799553396633, 929946963103715328, 929946960259977216, NULL, 98, 'customer', 72);
INSERT INTO public.flyway_schema_history VALUES
	(1, '1', 'baseline', 'SQL', 'V1__baseline.sql', -1025096063, 'postgres', '2027-01-10 03:56:08.726948', 733, true),
	(2, '2', 'unify formats', 'SQL', 'V2__unify_formats.sql', -1612801117, 'postgres', '2027-01-10 03:56:08.726948', 19, true),
	(3, '3', 'applied file', 'SQL', 'V3__applied_file.sql', -809577400, 'postgres', '2027-01-10 03:56:08.726948', 10, true),
	(4, '4', 'definition limit', 'SQL', 'V4__definition_limit.sql', 1053475004, 'postgres', '2027-01-10 03:56:08.726948', 37, true),
	(5, '5', 'receive identity', 'SQL', 'V5__receive_identity.sql', 972630200, 'postgres', '2027-01-10 03:56:08.726948', 7, true),
	(6, '6', 'named files', 'SQL', 'V6__named_files.sql', -2014519736, 'postgres', '2027-01-10 03:56:08.726948', 9, true),
	(7, '7', 'attempts', 'SQL', 'V7__attempts.sql', -691245984, 'postgres', '2027-01-10 03:56:08.726948', 17, true),
	(8, '8', 'pause', 'SQL', 'V8__pause.sql', 1104429146, 'postgres', '2027-01-10 03:56:08.726948', 18, true),
	(9, '9', 'archive', 'SQL', 'V9__archive.sql', 1090666497, 'postgres', '2027-01-10 03:56:08.726948', 36, true),
	(10, '10', 'idempotency key', 'SQL', 'V10__idempotency_key.sql', -1569324774, 'postgres', '2027-01-10 03:56:08.726948', 21, true),
	(11, '11', 'selection', 'SQL', 'V11__selection.sql', -384817009, 'postgres', '2027-01-10 03:56:08.726948', 15, true),
	(12, '12', 'task failure', 'SQL', 'V12__task_failure.sql', 1748343165, 'postgres', '2027-01-10 03:56:08.726948', 21, true),
	(13, '13', 'replay record', 'SQL', 'V13__replay_record.sql', -914716664, 'postgres', '2027-01-10 03:56:08.726948', 73, true),
	(14, '14', 'definition updates', 'SQL', 'V14__definition_updates.sql', 1350785005, 'postgres', '2027-01-10 03:56:08.726948', 10, true),
	(15, NULL, 'distribute', 'SQL', 'R__distribute.sql', 743737800, 'postgres', '2027-01-10 03:56:08.726948', 13, true);
INSERT INTO public.move_task VALUES
	('11f16a58-b332-4ef2-8a6f-0ad7b28959a6', 26, 'AWS', '000000000000', 'us-east-1', 'moved-dead', NULL, 1, 'RUNNING', NULL, '2027-01-10 03:56:36.722+00', 1, 3, '', 1799553396722, 929946825283080191, 'user=- address=127.0.0.1 queue=moved-dead api=SQS account=000000000000 region=us-east-1 filter=all');
INSERT INTO public.moved_delivery VALUES
	(1, 0, 0, 0, 0),
	(2, 0, 0, 0, 0),
	(3, 0, 0, 0, 0),
	(4, 0, 0, 0, 0),
	(5, 0, 0, 0, 0),
	(6, 0, 0, 0, 0),
	(7, 0, 0, 0, 0),
	(8, 0, 0, 0, 0),
	(9, 0, 0, 0, 0),
	(10, 0, 0, 0, 0),
	(11, 0, 0, 0, 0),
	(12, 0, 0, 0, 0),
	(13, 0, 0, 0, 0),
	(14, 0, 0, 0, 0),
	(15, 0, 0, 0, 0),
	(16, 0, 0, 0, 0),
	(17, 0, 0, 0, 0),
	(18, 0, 0, 0, 0),
	(19, 0, 0, 0, 0),
	(20, 0, 0, 0, 0),
	(21, 0, 0, 0, 0),
	(22, 0, 0, 0, 0),
	(23, 0, 0, 0, 0),
	(24, 0, 0, 0, 0),
	(25, 0, 0, 0, 0),
	(26, 0, 0, 0, 0),
	(27, 0, 0, 0, 0),
	(28, 0, 0, 0, 0),
	(29, 0, 0, 0, 0),
	(30, 0, 0, 0, 0),
	(31, 0, 0, 0, 0),
	(32, 0, 0, 0, 0),
	(33, 0, 0, 0, 0),
	(34, 0, 0, 0, 0),
	(35, 0, 0, 0, 0),
	(36, 0, 0, 0, 0),
	(37, 0, 0, 0, 0),
	(38, 0, 0, 0, 0),
	(39, 0, 0, 0, 0),
	(40, 0, 0, 0, 0),
	(41, 0, 0, 0, 0),
	(42, 0, 0, 0, 0),
	(43, 0, 0, 0, 0),
	(44, 0, 0, 0, 0),
	(45, 0, 0, 0, 0),
	(46, 0, 0, 0, 0),
	(47, 0, 0, 0, 0),
	(48, 0, 0, 0, 0),
	(49, 0, 0, 0, 0),
	(50, 0, 0, 0, 0),
	(51, 0, 0, 0, 0),
	(52, 0, 0, 0, 0),
	(53, 0, 0, 0, 0),
	(54, 0, 0, 0, 0),
	(55, 0, 0, 0, 0),
	(56, 0, 0, 0, 0),
	(57, 0, 0, 0, 0),
	(58, 0, 0, 0, 0),
	(59, 0, 0, 0, 0),
	(60, 0, 0, 0, 0),
	(61, 0, 0, 0, 0),
	(62, 0, 0, 0, 0),
	(63, 0, 0, 0, 0),
	(64, 0, 0, 0, 0),
	(65, 0, 0, 0, 0),
	(66, 0, 0, 0, 0),
	(67, 0, 0, 0, 0),
	(68, 0, 0, 0, 0),
	(69, 0, 0, 0, 0),
	(70, 0, 0, 0, 0),
	(71, 0, 0, 0, 0),
	(72, 0, 0, 0, 0),
	(73, 0, 0, 0, 0),
	(74, 0, 0, 0, 0),
	(75, 0, 0, 0, 0),
	(76, 0, 0, 0, 0),
	(77, 0, 0, 0, 0),
	(78, 0, 0, 0, 0),
	(79, 0, 0, 0, 0),
	(80, 0, 0, 0, 0),
	(81, 0, 0, 0, 0),
	(82, 0, 0, 0, 0),
	(83, 0, 0, 0, 0),
	(84, 0, 0, 0, 0),
	(85, 0, 0, 0, 0),
	(86, 0, 0, 0, 0),
	(87, 0, 0, 0, 0),
	(88, 0, 0, 0, 0),
	(89, 0, 0, 0, 0),
	(90, 0, 0, 0, 0),
	(91, 0, 0, 0, 0),
	(92, 0, 0, 0, 0),
	(93, 0, 0, 0, 0),
	(94, 0, 0, 0, 0),
	(95, 0, 0, 0, 0),
	(96, 0, 0, 0, 0),
	(97, 0, 0, 0, 0),
	(98, 0, 0, 0, 0),
	(99, 0, 0, 0, 0),
	(100, 0, 0, 0, 0),
	(929946794039709696, 1799553396722, 14, -1, 12),
	(929946812695973888, 1799553396736, 18, 681813480, 16),
	(929946893000118272, 1799553396722, 75, -1, 55),
	(929946896535916544, 1799553396736, 78, 0, 57),
	(929946901040599040, 1799553396633, 81, 8, 59);
INSERT INTO public.payload VALUES
	(16, 929946812695973888, '\x02000000090000000100000000046b696e6400000000000000056f72646572', '\x64656164'),
	(16, 929946812922466304, '\x02000000090000000100000000046b696e6400000000000000056f72646572', '\x64656c65746564'),
	(16, 929946813161541632, '\x02000000090000000100000000046b696e6400000000000000056f72646572', '\x72656c6561736564'),
	(16, 929946814226894848, '\x02000000090000000100000000046b696e6400000000000000056f72646572', '\x74696d65642d6f7574'),
	(16, 929946816563122176, '\x02000000090000000100000000046b696e6400000000000000056f72646572', '\x6669727374'),
	(16, 929946816932220928, '\x02000000090000000100000000046b696e6400000000000000056f72646572', '\x7365636f6e64'),
	(54, 929946891536306176, NULL, '\x68656c64206261636b');
INSERT INTO public.publication VALUES
	(5, 929946805720846336, 1799553396722, 1799639796722, NULL, 'http://server.invalid', NULL, '\x70656e64696e6720534e532070757368', false),
	(7, 929946821868916736, 1799553396633, 1799639796633, 'urgent', 'http://server.invalid', NULL, '\x70656e64696e67204d4e532070757368', false);
INSERT INTO public.push VALUES
	(5, 929946805720846336, 6, 1799553416722, 1, 0, 'the endpoint returned status 500'),
	(7, 929946821868916736, 7, 1799553415633, 1, 0, 'the endpoint returned status 500');
INSERT INTO public.queue VALUES
	(7, 'ALIBABA', '1234567890123456', 'cn-local', 'failed-normal', 'STANDARD', 0, 30000, 345600000, 0, 65536, NULL, NULL, 'QUEUE', 300000, 'PRIORITY', '{"LoggingEnabled": "False"}', '{}', '2027-01-10 03:56:28.633+00', '2027-01-10 03:56:28.633+00', 1799553389121, NULL, NULL),
	(8, 'ALIBABA', '1234567890123456', 'cn-local', 'mails-normal', 'STANDARD', 0, 600000, 345600000, 0, 65536, 'failed-normal', 2, 'QUEUE', 300000, 'PRIORITY', '{"LoggingEnabled": "False"}', '{"team": "shop"}', '2027-01-10 03:56:28.633+00', '2027-01-10 03:56:28.633+00', 1799553389367, NULL, NULL),
	(9, 'ALIBABA', '1234567890123456', 'cn-local', 'failed-fifo', 'FIFO', 0, 30000, 345600000, 0, 65536, NULL, NULL, 'QUEUE', 300000, 'PRIORITY', '{"LoggingEnabled": "False"}', '{}', '2027-01-10 03:56:32.633+00', '2027-01-10 03:56:32.633+00', 1799553392073, NULL, NULL),
	(10, 'ALIBABA', '1234567890123456', 'cn-local', 'mails-fifo', 'FIFO', 0, 600000, 345600000, 0, 65536, 'failed-fifo', 2, 'QUEUE', 300000, 'PRIORITY', '{"LoggingEnabled": "False"}', '{"team": "shop"}', '2027-01-10 03:56:32.633+00', '2027-01-10 03:56:32.633+00', 1799553392115, NULL, NULL),
	(11, 'AWS', '000000000000', 'us-east-1', 'dead', 'STANDARD', 0, 30000, 345600000, 0, 1048576, NULL, NULL, 'QUEUE', 300000, 'RECEIVE_STATE', '{"SqsManagedSseEnabled": "true"}', '{}', '2027-01-10 03:56:36.722+00', '2027-01-10 03:56:36.722+00', 1799553393138, NULL, NULL),
	(12, 'AWS', '000000000000', 'us-east-1', 'orders', 'STANDARD', 0, 600000, 86400000, 0, 1048576, 'dead', 2, 'QUEUE', 300000, 'RECEIVE_STATE', '{"Policy": "{\"Version\": \"2012-10-17\", \"Statement\": [{\"Effect\": \"Allow\", \"Principal\": \"*\", \"Action\": \"sqs:SendMessage\", \"Resource\": \"arn:aws:sqs:us-east-1:000000000000:orders\"}]}", "SqsManagedSseEnabled": "true"}', '{"team": "Zürich"}', '2027-01-10 03:56:36.722+00', '2027-01-10 03:56:36.722+00', 1799553393199, NULL, NULL),
	(13, 'AWS', '000000000000', 'us-east-1', 'dead.fifo', 'FIFO', 0, 30000, 345600000, 0, 1048576, NULL, NULL, 'QUEUE', 300000, 'RECEIVE_STATE', '{"DeduplicationScope": "queue", "FifoThroughputLimit": "perQueue", "SqsManagedSseEnabled": "true", "ContentBasedDeduplication": "false"}', '{}', '2027-01-10 03:56:36.722+00', '2027-01-10 03:56:36.722+00', 1799553393994, NULL, NULL),
	(14, 'AWS', '000000000000', 'us-east-1', 'orders.fifo', 'FIFO', 0, 600000, 86400000, 0, 1048576, 'dead.fifo', 2, 'QUEUE', 300000, 'RECEIVE_STATE', '{"Policy": "{\"Version\": \"2012-10-17\", \"Statement\": [{\"Effect\": \"Allow\", \"Principal\": \"*\", \"Action\": \"sqs:SendMessage\", \"Resource\": \"arn:aws:sqs:us-east-1:000000000000:orders.fifo\"}]}", "DeduplicationScope": "queue", "FifoThroughputLimit": "perQueue", "SqsManagedSseEnabled": "true", "ContentBasedDeduplication": "false"}', '{"team": "Zürich"}', '2027-01-10 03:56:36.722+00', '2027-01-10 03:56:36.722+00', 1799553394035, NULL, NULL),
	(15, 'AWS', '000000000000', 'us-east-1', 'subscriber', 'STANDARD', 0, 30000, 345600000, 0, 1048576, NULL, NULL, 'QUEUE', 300000, 'RECEIVE_STATE', '{"SqsManagedSseEnabled": "true"}', '{}', '2027-01-10 03:56:36.722+00', '2027-01-10 03:56:36.722+00', 1799553395059, NULL, NULL),
	(17, 'OCI', 'oc1', 'local', 'tyrntihh2f2duzf2slcv5fcbwan6yy4rk7tdu5bssx5d77m4j4uc6vzhorcc', 'FIFO', 0, 600000, 86400000, 30000, 262144, NULL, 2, 'MESSAGE_GROUP', 3600000, 'CHANNEL', '{"etag": "5d2dde45-4ea1-4143-85e8-ffcf6f5b4e48", "createdBy": "ocid1.queueworkrequest.oc1.local.avwyqjeizolnjty3n3cju2nrzmdsange3aej7o33lbtccy5tncrze6aue3ms", "lifecycle": "CREATING 0", "displayName": "ordered", "timeCreated": "1799553396736", "timeUpdated": "1799553396736", "compartmentId": "shop", "isContentBasedDedupEnabled": "true"}', '{"team": "shop"}', '2027-01-10 03:56:36.736+00', '2027-01-10 03:56:36.736+00', 1799553397302, NULL, NULL),
	(16, 'OCI', 'oc1', 'local', 'pt4m5ho6wgihwa5p65oagy3pufnllpymklfggpszghjmj7i7nifh3wnpkxnp', 'STANDARD', 0, 600000, 86400000, 30000, 262144, NULL, 2, 'QUEUE', 300000, 'CHANNEL', '{"etag": "d0d1e6db-fd4c-4458-bbf4-82f6f84085a6", "createdBy": "ocid1.queueworkrequest.oc1.local.be4eomuwakpco22aengto56epjrv3u2cd6ycg2gmssg52drk6l36wfkrpqfk", "lifecycle": "CREATING 0", "displayName": "jobs", "timeCreated": "1799553396736", "timeUpdated": "1799553396736", "capabilities": "CONSUMER_GROUPS", "compartmentId": "shop"}', '{"team": "shop"}', '2027-01-10 03:56:36.736+00', '2027-01-10 03:56:36.736+00', 1799553397507, NULL, NULL),
	(20, 'AWS', '111122223333', 'us-east-1', 'started-unnamed', 'STANDARD', 0, 40000, 345600000, 0, 1048576, NULL, NULL, 'QUEUE', 300000, 'RECEIVE_STATE', '{"SqsManagedSseEnabled": "true"}', '{}', '2027-01-10 03:56:40.233+00', '2027-01-10 03:56:40.233+00', 1799553400233, NULL, NULL),
	(19, 'AWS', '111122223333', 'us-east-1', 'started-named', 'STANDARD', 0, 40000, 345600000, 0, 1048576, NULL, NULL, 'QUEUE', 300000, 'RECEIVE_STATE', '{"SqsManagedSseEnabled": "true"}', '{}', '2027-01-10 03:56:40.22+00', '2027-01-10 03:56:40.22+00', 1799553400220, NULL, NULL),
	(21, 'OCI', '111122223333', 'local', '6gl7gctprtiozbi4e77gxemwyr2tqi4uwxzavnuj6iyrncfysa5lm3hyhwq3', 'STANDARD', 0, 40000, 86400000, 30000, 262144, NULL, NULL, 'QUEUE', 300000, 'CHANNEL', '{"etag": "a4bb7bdd-a199-4647-bbd7-cf625ea5c32b", "createdBy": "ocid1.queueworkrequest.oc1.local.s7zqj752de4ozgz6a43wziadomc2uqkvktn4nukenodewedmrzcy3erzvsj4", "lifecycle": "CREATING 0", "displayName": "started-named", "timeCreated": "1799553400316", "timeUpdated": "1799553400316", "compartmentId": "files"}', '{}', '2027-01-10 03:56:40.316+00', '2027-01-10 03:56:40.316+00', 1799553400316, NULL, NULL),
	(22, 'OCI', '111122223333', 'local', 'pdrl7driqpubboidck2xm5iabqw2ppjwe4y5orewbjxhnyj4xzccuq3hropt', 'STANDARD', 0, 40000, 86400000, 30000, 262144, NULL, NULL, 'QUEUE', 300000, 'CHANNEL', '{"etag": "e8b01ee0-87ab-492a-8153-c53ef6a50d6a", "createdBy": "ocid1.queueworkrequest.oc1.local.s4nl3eg4q4t4qz57vh454jievt74cbxq7suraaqxk66x5avgmvhlrtkktgbs", "lifecycle": "CREATING 0", "displayName": "started-unnamed", "timeCreated": "1799553400330", "timeUpdated": "1799553400330", "compartmentId": "files"}', '{}', '2027-01-10 03:56:40.33+00', '2027-01-10 03:56:40.33+00', 1799553400330, NULL, NULL),
	(23, 'ALIBABA', '111122223333', 'cn-local', 'started-named', 'STANDARD', 0, 40000, 345600000, 0, 65536, NULL, NULL, 'QUEUE', 300000, 'PRIORITY', '{"LoggingEnabled": "False"}', '{}', '2027-01-10 03:56:40.348+00', '2027-01-10 03:56:40.348+00', 1799553400348, NULL, NULL),
	(24, 'ALIBABA', '111122223333', 'cn-local', 'started-unnamed', 'STANDARD', 0, 40000, 345600000, 0, 65536, NULL, NULL, 'QUEUE', 300000, 'PRIORITY', '{"LoggingEnabled": "False"}', '{}', '2027-01-10 03:56:40.357+00', '2027-01-10 03:56:40.357+00', 1799553400357, NULL, NULL),
	(5, 'ALIBABA', '1234567890123456', 'cn-local', 'started-named', 'STANDARD', 0, 50000, 345600000, 0, 65536, NULL, NULL, 'QUEUE', 300000, 'PRIORITY', '{"LoggingEnabled": "False"}', '{}', '2027-01-10 03:56:27.235+00', '2027-01-10 03:56:36.633+00', 1799553433983, NULL, NULL),
	(2, 'AWS', '000000000000', 'us-east-1', 'started-unnamed', 'STANDARD', 0, 50000, 345600000, 0, 1048576, NULL, NULL, 'QUEUE', 300000, 'RECEIVE_STATE', '{"SqsManagedSseEnabled": "true"}', '{}', '2027-01-10 03:56:26.836+00', '2027-01-10 03:56:36.722+00', 1799553434047, NULL, NULL),
	(4, 'OCI', 'oc1', 'local', 'pdrl7driqpubboidck2xm5iabqw2ppjwe4y5orewbjxhnyj4xzccuq3hropt', 'STANDARD', 0, 50000, 86400000, 30000, 262144, NULL, NULL, 'QUEUE', 300000, 'CHANNEL', '{"etag": "d2b4c70d-2ac0-4e04-aa1c-a441b22a96eb", "createdBy": "ocid1.queueworkrequest.oc1.local.qyi5cl5xob4pzro4cveqr4mzln6o5eunzsv63ywk6h5ajd35jbv6r2ztolzq", "lifecycle": "UPDATING 0", "displayName": "started-unnamed", "timeCreated": "1799553387189", "timeUpdated": "1799553396736", "compartmentId": "files"}', '{}', '2027-01-10 03:56:27.192+00', '2027-01-10 03:56:36.736+00', 1799553434085, NULL, NULL),
	(6, 'ALIBABA', '1234567890123456', 'cn-local', 'started-unnamed', 'STANDARD', 0, 50000, 345600000, 0, 65536, NULL, NULL, 'QUEUE', 300000, 'PRIORITY', '{"LoggingEnabled": "False"}', '{}', '2027-01-10 03:56:27.264+00', '2027-01-10 03:56:36.633+00', 1799553434125, NULL, NULL),
	(25, 'AWS', '111122223333', 'us-east-1', 'Invoices', 'STANDARD', 7000, 30000, 345600000, 0, 1048576, NULL, NULL, 'QUEUE', 300000, 'RECEIVE_STATE', '{"SqsManagedSseEnabled": "true"}', '{}', '2027-01-10 03:56:40.48+00', '2027-01-10 03:56:40.48+00', 1799553400480, NULL, NULL),
	(26, 'AWS', '000000000000', 'us-east-1', 'moved-dead', 'STANDARD', 0, 30000, 345600000, 0, 1048576, NULL, NULL, 'QUEUE', 300000, 'RECEIVE_STATE', '{"SqsManagedSseEnabled": "true"}', '{}', '2027-01-10 03:56:36.722+00', '2027-01-10 03:56:36.722+00', 1799553400566, NULL, NULL),
	(28, 'AWS', '000000000000', 'us-east-1', 'bulk-dead', 'STANDARD', 0, 30000, 345600000, 0, 1048576, NULL, NULL, 'QUEUE', 300000, 'RECEIVE_STATE', '{"SqsManagedSseEnabled": "true"}', '{}', '2027-01-10 03:56:36.722+00', '2027-01-10 03:56:36.722+00', 1799553400979, NULL, NULL),
	(32, 'OCI', 'oc1', 'local', 'fd4io252he6bxgihxuvrxrlsqmwrsgiundftxkysegk6ju2mfthmyjskcca3', 'STANDARD', 0, 30000, 86400000, 30000, 262144, NULL, NULL, 'QUEUE', 300000, 'CHANNEL', '{"etag": "8ad40423-a3cf-4a32-bb75-a6e627bae36f", "createdBy": "ocid1.queueworkrequest.oc1.local.4s54akancg3yuryvqazyzkzp67mfmhnvk6ajldbny62w4xhsej73mcav4mee", "lifecycle": "CREATING 0", "displayName": "archived", "timeCreated": "1799553396736", "timeUpdated": "1799553396736", "compartmentId": "incidents"}', '{}', '2027-01-10 03:56:36.736+00', '2027-01-10 03:56:36.736+00', 1799553402332, NULL, 604800000),
	(35, 'ALIBABA', '1234567890123456', 'cn-local', 'archived-fifo', 'FIFO', 0, 30000, 345600000, 0, 65536, NULL, NULL, 'QUEUE', 300000, 'PRIORITY', '{"LoggingEnabled": "False"}', '{}', '2027-01-10 03:56:36.633+00', '2027-01-10 03:56:36.633+00', 1799553402596, NULL, 604800000),
	(36, 'AWS', '000000000000', 'us-east-1', 'replayed', 'STANDARD', 0, 30000, 345600000, 0, 1048576, NULL, NULL, 'QUEUE', 300000, 'RECEIVE_STATE', '{"SqsManagedSseEnabled": "true"}', '{}', '2027-01-10 03:56:36.722+00', '2027-01-10 03:56:36.722+00', 1799553408220, NULL, 604800000),
	(39, 'OCI', 'oc1', 'local', 'rs5v5syn3nim5aoqvkzghjzd7umuewf2iemjy47r5emuwtocftmgtve67yqu', 'FIFO', 0, 30000, 86400000, 30000, 262144, NULL, NULL, 'MESSAGE_GROUP', 300000, 'CHANNEL', '{"etag": "ee319877-ea70-4645-8cca-494f888e9458", "createdBy": "ocid1.queueworkrequest.oc1.local.ezcittvggsiyyr6r547sdexgpjeneux6fqcdgj2ux6xhyq4qngfzyqdqbmkx", "lifecycle": "CREATING 0", "displayName": "replayed-fifo", "timeCreated": "1799553396736", "timeUpdated": "1799553396736", "compartmentId": "incidents", "isContentBasedDedupEnabled": "true"}', '{}', '2027-01-10 03:56:36.736+00', '2027-01-10 03:56:36.736+00', 1799553408393, NULL, 604800000),
	(40, 'ALIBABA', '1234567890123456', 'cn-local', 'replayed', 'STANDARD', 0, 30000, 345600000, 0, 65536, NULL, NULL, 'QUEUE', 300000, 'PRIORITY', '{"LoggingEnabled": "False"}', '{}', '2027-01-10 03:56:36.633+00', '2027-01-10 03:56:36.633+00', 1799553408438, NULL, 604800000),
	(63, 'OCI', 'oc1', 'local', '7cepczhbskicp2aoaqtvkwrsdg5gm5cu56lgm2isv2x22i4uriaqo356oat5', 'STANDARD', 0, 30000, 86400000, 30000, 262144, NULL, NULL, 'QUEUE', 300000, 'CHANNEL', '{"etag": "11d15807-0b43-477d-9be1-7bf46822e67e", "createdBy": "ocid1.queueworkrequest.oc1.local.5m7hiuyy65yoskbgdcdg3nqlmkj7yobmge6qy45kadtzz7mvugc5gf753wyr", "lifecycle": "CREATING 0", "displayName": "cleaned", "timeCreated": "1799553396736", "timeUpdated": "1799553396736", "compartmentId": "incidents"}', '{}', '2027-01-10 03:56:36.736+00', '2027-01-10 03:56:36.736+00', 1799553419502, NULL, 604800000),
	(44, 'OCI', 'oc1', 'local', 'cczbuwdk22xyuw7t3vb65g63aae7hwewvksqgdlum4ueqjj7cg4c5r6vpvvc', 'STANDARD', 0, 30000, 86400000, 30000, 262144, NULL, NULL, 'QUEUE', 300000, 'CHANNEL', '{"etag": "a32ac22c-a338-4b09-bf50-2154501b1a98", "createdBy": "ocid1.queueworkrequest.oc1.local.zrbh5dwi2eefuddefy6ukx4isvssuvo52n3smfvstd4hfgrbinhcreyj5wwv", "lifecycle": "CREATING 0", "displayName": "paused", "timeCreated": "1799553396736", "timeUpdated": "1799553396736", "compartmentId": "incidents"}', '{}', '2027-01-10 03:56:36.736+00', '2027-01-10 03:56:36.736+00', 1799553414654, 9223372036854775807, 604800000),
	(51, 'OCI', 'oc1', 'local', 'bpzmabi5fskbrunumjfdviixb2avzisq5rw4nwsnyhsmejwmbacqakduqznv', 'FIFO', 0, 30000, 86400000, 30000, 262144, NULL, NULL, 'MESSAGE_GROUP', 300000, 'CHANNEL', '{"etag": "cf953c77-fcf6-47bd-913a-018b04bff868", "createdBy": "ocid1.queueworkrequest.oc1.local.zkqeb3f2wj5z42g6ttapirjfzsmwvps34p7455b7airgkcnkmitnk2ivwznv", "lifecycle": "CREATING 0", "displayName": "timed-fifo", "timeCreated": "1799553396736", "timeUpdated": "1799553396736", "compartmentId": "incidents", "isContentBasedDedupEnabled": "true"}', '{}', '2027-01-10 03:56:36.736+00', '2027-01-10 03:56:36.736+00', 1799553415437, 1799553996736, 604800000),
	(54, 'OCI', 'oc1', 'local', 'g2qt7abkhy3esgvyieji7mzfl4ifcgxc3hw5gg32ulxs6mywoujvgredcamo', 'STANDARD', 0, 30000, 86400000, 30000, 262144, NULL, NULL, 'QUEUE', 300000, 'CHANNEL', '{"etag": "e29cc60a-c17f-4c88-a4aa-1d400ea2391a", "createdBy": "ocid1.queueworkrequest.oc1.local.yj6beadu4f7xhqhh33lk7su3tcaqf4zsgwrtedvl2wzt7joep5bczxmltgow", "lifecycle": "CREATING 0", "displayName": "grouped", "timeCreated": "1799553396736", "timeUpdated": "1799553396736", "capabilities": "CONSUMER_GROUPS", "compartmentId": "incidents"}', '{}', '2027-01-10 03:56:36.736+00', '2027-01-10 03:56:36.736+00', 1799553416463, 0, NULL),
	(58, 'OCI', 'oc1', 'local', 'hqoh3vs5vwi3daziitx7iwjtrxbo4tsmic36k7aiu2wgsyhl6ioyqwpwalwg', 'FIFO', 0, 30000, 86400000, 30000, 262144, NULL, NULL, 'MESSAGE_GROUP', 300000, 'CHANNEL', '{"etag": "4819f645-6b71-40d4-a65f-75c3c097d3ec", "createdBy": "ocid1.queueworkrequest.oc1.local.azm7bxdjncmode4hrzx5jsawaha6hvvynad6nohboukxlj77ukv3uvb2ospk", "lifecycle": "CREATING 0", "displayName": "selected-fifo", "timeCreated": "1799553396736", "timeUpdated": "1799553396736", "compartmentId": "incidents", "isContentBasedDedupEnabled": "true"}', '{}', '2027-01-10 03:56:36.736+00', '2027-01-10 03:56:36.736+00', 1799553416775, NULL, 604800000),
	(62, 'AWS', '000000000000', 'us-east-1', 'cleaned.fifo', 'FIFO', 0, 30000, 345600000, 0, 1048576, NULL, NULL, 'QUEUE', 300000, 'RECEIVE_STATE', '{"DeduplicationScope": "queue", "FifoThroughputLimit": "perQueue", "SqsManagedSseEnabled": "true", "ContentBasedDeduplication": "false"}', '{}', '2027-01-10 03:56:36.722+00', '2027-01-10 03:56:36.722+00', 1799553419451, NULL, 604800000),
	(66, 'ALIBABA', '1234567890123456', 'cn-local', 'cleaned-fifo', 'FIFO', 0, 30000, 345600000, 0, 65536, NULL, NULL, 'QUEUE', 300000, 'PRIORITY', '{"LoggingEnabled": "False"}', '{}', '2027-01-10 03:56:36.633+00', '2027-01-10 03:56:36.633+00', 1799553419637, NULL, 604800000),
	(27, 'AWS', '000000000000', 'us-east-1', 'moved', 'STANDARD', 0, 0, 345600000, 0, 1048576, 'moved-dead', 1, 'QUEUE', 300000, 'RECEIVE_STATE', '{"SqsManagedSseEnabled": "true"}', '{}', '2027-01-10 03:56:36.722+00', '2027-01-10 03:56:36.722+00', 1799553400623, NULL, NULL),
	(29, 'AWS', '000000000000', 'us-east-1', 'bulk', 'STANDARD', 0, 0, 345600000, 0, 1048576, 'bulk-dead', 1, 'QUEUE', 300000, 'RECEIVE_STATE', '{"SqsManagedSseEnabled": "true"}', '{}', '2027-01-10 03:56:36.722+00', '2027-01-10 03:56:36.722+00', 1799553401021, NULL, NULL),
	(30, 'AWS', '000000000000', 'us-east-1', 'archived', 'STANDARD', 0, 30000, 345600000, 0, 1048576, NULL, NULL, 'QUEUE', 300000, 'RECEIVE_STATE', '{"SqsManagedSseEnabled": "true"}', '{}', '2027-01-10 03:56:36.722+00', '2027-01-10 03:56:36.722+00', 1799553402124, NULL, 604800000),
	(31, 'AWS', '000000000000', 'us-east-1', 'archived.fifo', 'FIFO', 0, 30000, 345600000, 0, 1048576, NULL, NULL, 'QUEUE', 300000, 'RECEIVE_STATE', '{"DeduplicationScope": "queue", "FifoThroughputLimit": "perQueue", "SqsManagedSseEnabled": "true", "ContentBasedDeduplication": "false"}', '{}', '2027-01-10 03:56:36.722+00', '2027-01-10 03:56:36.722+00', 1799553402221, NULL, 604800000),
	(33, 'OCI', 'oc1', 'local', 'uyugkwlumg6pab6n5dg465ay5laywivj4nxvzhcht5gtjn5l25q4pbtc5hl3', 'FIFO', 0, 30000, 86400000, 30000, 262144, NULL, NULL, 'MESSAGE_GROUP', 300000, 'CHANNEL', '{"etag": "e0c11577-b82a-442f-8a56-e9e9d33b02b1", "createdBy": "ocid1.queueworkrequest.oc1.local.3wcv4r6va4pp3kxugizy5zi4xygrw7ogwk3ghvfvhlgycloycvfcmrpfjq35", "lifecycle": "CREATING 0", "displayName": "archived-fifo", "timeCreated": "1799553396736", "timeUpdated": "1799553396736", "compartmentId": "incidents", "isContentBasedDedupEnabled": "true"}', '{}', '2027-01-10 03:56:36.736+00', '2027-01-10 03:56:36.736+00', 1799553402460, NULL, 604800000),
	(34, 'ALIBABA', '1234567890123456', 'cn-local', 'archived', 'STANDARD', 0, 30000, 345600000, 0, 65536, NULL, NULL, 'QUEUE', 300000, 'PRIORITY', '{"LoggingEnabled": "False"}', '{}', '2027-01-10 03:56:36.633+00', '2027-01-10 03:56:36.633+00', 1799553402542, NULL, 604800000),
	(37, 'AWS', '000000000000', 'us-east-1', 'replayed.fifo', 'FIFO', 0, 30000, 345600000, 0, 1048576, NULL, NULL, 'QUEUE', 300000, 'RECEIVE_STATE', '{"DeduplicationScope": "queue", "FifoThroughputLimit": "perQueue", "SqsManagedSseEnabled": "true", "ContentBasedDeduplication": "false"}', '{}', '2027-01-10 03:56:36.722+00', '2027-01-10 03:56:36.722+00', 1799553408291, NULL, 604800000),
	(38, 'OCI', 'oc1', 'local', 'yqqjwtrz3rithsust3b7c3uyl6rrnzzkazic5py2lvakaamtxybd26yh2nqi', 'STANDARD', 0, 30000, 86400000, 30000, 262144, NULL, NULL, 'QUEUE', 300000, 'CHANNEL', '{"etag": "2a66c1c8-02c6-4bd3-b2f4-a6c249d2fa8d", "createdBy": "ocid1.queueworkrequest.oc1.local.kpkeb2zdctfm2pkiyslsj3rcrya7bzocf3i3na6zhtmhpj3fwennsjgxsulz", "lifecycle": "CREATING 0", "displayName": "replayed", "timeCreated": "1799553396736", "timeUpdated": "1799553396736", "compartmentId": "incidents"}', '{}', '2027-01-10 03:56:36.736+00', '2027-01-10 03:56:36.736+00', 1799553408341, NULL, 604800000),
	(41, 'ALIBABA', '1234567890123456', 'cn-local', 'replayed-fifo', 'FIFO', 0, 30000, 345600000, 0, 65536, NULL, NULL, 'QUEUE', 300000, 'PRIORITY', '{"LoggingEnabled": "False"}', '{}', '2027-01-10 03:56:36.633+00', '2027-01-10 03:56:36.633+00', 1799553408504, NULL, 604800000),
	(49, 'AWS', '000000000000', 'us-east-1', 'timed.fifo', 'FIFO', 0, 30000, 345600000, 0, 1048576, NULL, NULL, 'QUEUE', 300000, 'RECEIVE_STATE', '{"DeduplicationScope": "queue", "FifoThroughputLimit": "perQueue", "SqsManagedSseEnabled": "true", "ContentBasedDeduplication": "false"}', '{}', '2027-01-10 03:56:36.722+00', '2027-01-10 03:56:36.722+00', 1799553414545, 1799553996722, 604800000),
	(50, 'OCI', 'oc1', 'local', 'bkpw6c2duwtp6xxt4hkmo3hc4hgdy7fy5jhgsln4si45yjhq2mad7k6t6otr', 'STANDARD', 0, 30000, 86400000, 30000, 262144, NULL, NULL, 'QUEUE', 300000, 'CHANNEL', '{"etag": "3f0b09a5-15a6-48a3-a399-df7db1e34b7f", "createdBy": "ocid1.queueworkrequest.oc1.local.jksx6hpcxl36ost34jny4iu2szad52y446ho35az4earopsxjphcy5doumxk", "lifecycle": "CREATING 0", "displayName": "timed", "timeCreated": "1799553396736", "timeUpdated": "1799553396736", "compartmentId": "incidents"}', '{}', '2027-01-10 03:56:36.736+00', '2027-01-10 03:56:36.736+00', 1799553414737, 1799553996736, 604800000),
	(46, 'ALIBABA', '1234567890123456', 'cn-local', 'paused', 'STANDARD', 0, 30000, 345600000, 0, 65536, NULL, NULL, 'QUEUE', 300000, 'PRIORITY', '{"LoggingEnabled": "False"}', '{}', '2027-01-10 03:56:36.633+00', '2027-01-10 03:56:36.633+00', 1799553415836, 9223372036854775807, 604800000),
	(55, 'AWS', '000000000000', 'us-east-1', 'selected', 'STANDARD', 0, 30000, 345600000, 0, 1048576, NULL, NULL, 'QUEUE', 300000, 'RECEIVE_STATE', '{"SqsManagedSseEnabled": "true"}', '{}', '2027-01-10 03:56:36.722+00', '2027-01-10 03:56:36.722+00', 1799553416625, NULL, 604800000),
	(45, 'OCI', 'oc1', 'local', 'qfugontlskmha4m2rd5vbk7kjba7bw3fxgk55kxm5yxwhsaokqz2ufztiqy7', 'FIFO', 0, 30000, 86400000, 30000, 262144, NULL, NULL, 'MESSAGE_GROUP', 300000, 'CHANNEL', '{"etag": "6c50bea7-a6e5-4ae2-bc13-aad91812b6f0", "createdBy": "ocid1.queueworkrequest.oc1.local.lxsdffxacykcwhj7y3uea2spfj3ww3w23lmcgx6sodcryvl2wvclx7zc3wj2", "lifecycle": "CREATING 0", "displayName": "paused-fifo", "timeCreated": "1799553396736", "timeUpdated": "1799553396736", "compartmentId": "incidents", "isContentBasedDedupEnabled": "true"}', '{}', '2027-01-10 03:56:36.736+00', '2027-01-10 03:56:36.736+00', 1799553415268, 9223372036854775807, 604800000),
	(52, 'ALIBABA', '1234567890123456', 'cn-local', 'timed', 'STANDARD', 0, 30000, 345600000, 0, 65536, NULL, NULL, 'QUEUE', 300000, 'PRIORITY', '{"LoggingEnabled": "False"}', '{}', '2027-01-10 03:56:36.633+00', '2027-01-10 03:56:36.633+00', 1799553415910, 1799553996633, 604800000),
	(47, 'ALIBABA', '1234567890123456', 'cn-local', 'paused-fifo', 'FIFO', 0, 30000, 345600000, 0, 65536, NULL, NULL, 'QUEUE', 300000, 'PRIORITY', '{"LoggingEnabled": "False"}', '{}', '2027-01-10 03:56:36.633+00', '2027-01-10 03:56:36.633+00', 1799553416016, 9223372036854775807, 604800000),
	(56, 'AWS', '000000000000', 'us-east-1', 'selected.fifo', 'FIFO', 0, 30000, 345600000, 0, 1048576, NULL, NULL, 'QUEUE', 300000, 'RECEIVE_STATE', '{"DeduplicationScope": "queue", "FifoThroughputLimit": "perQueue", "SqsManagedSseEnabled": "true", "ContentBasedDeduplication": "false"}', '{}', '2027-01-10 03:56:36.722+00', '2027-01-10 03:56:36.722+00', 1799553416673, NULL, 604800000),
	(42, 'AWS', '000000000000', 'us-east-1', 'paused', 'STANDARD', 0, 30000, 345600000, 0, 1048576, NULL, NULL, 'QUEUE', 300000, 'RECEIVE_STATE', '{"SqsManagedSseEnabled": "true"}', '{}', '2027-01-10 03:56:36.722+00', '2027-01-10 03:56:36.722+00', 1799553414306, 9223372036854775807, 604800000),
	(48, 'AWS', '000000000000', 'us-east-1', 'timed', 'STANDARD', 0, 30000, 345600000, 0, 1048576, NULL, NULL, 'QUEUE', 300000, 'RECEIVE_STATE', '{"SqsManagedSseEnabled": "true"}', '{}', '2027-01-10 03:56:36.722+00', '2027-01-10 03:56:36.722+00', 1799553414397, 1799553996722, 604800000),
	(43, 'AWS', '000000000000', 'us-east-1', 'paused.fifo', 'FIFO', 0, 30000, 345600000, 0, 1048576, NULL, NULL, 'QUEUE', 300000, 'RECEIVE_STATE', '{"DeduplicationScope": "queue", "FifoThroughputLimit": "perQueue", "SqsManagedSseEnabled": "true", "ContentBasedDeduplication": "false"}', '{}', '2027-01-10 03:56:36.722+00', '2027-01-10 03:56:36.722+00', 1799553414484, 9223372036854775807, 604800000),
	(53, 'ALIBABA', '1234567890123456', 'cn-local', 'timed-fifo', 'FIFO', 0, 30000, 345600000, 0, 65536, NULL, NULL, 'QUEUE', 300000, 'PRIORITY', '{"LoggingEnabled": "False"}', '{}', '2027-01-10 03:56:36.633+00', '2027-01-10 03:56:36.633+00', 1799553416080, 1799553996633, 604800000),
	(57, 'OCI', 'oc1', 'local', 'jui7mgmpc7vacqjhifzfpif5zrlwbpyrrn4pl6otpxvnponjgolqqvbzwxyd', 'STANDARD', 0, 30000, 86400000, 30000, 262144, NULL, NULL, 'QUEUE', 300000, 'CHANNEL', '{"etag": "4d54467d-0910-4b59-b843-3eaf81f9d2d7", "createdBy": "ocid1.queueworkrequest.oc1.local.gkk2wtd5hclchqly7rluzmmrwnpbnuqcr7pfochp2v4kajxy7su4kqyapzj3", "lifecycle": "CREATING 0", "displayName": "selected", "timeCreated": "1799553396736", "timeUpdated": "1799553396736", "compartmentId": "incidents"}', '{}', '2027-01-10 03:56:36.736+00', '2027-01-10 03:56:36.736+00', 1799553416726, NULL, 604800000),
	(59, 'ALIBABA', '1234567890123456', 'cn-local', 'selected', 'STANDARD', 0, 30000, 345600000, 0, 65536, NULL, NULL, 'QUEUE', 300000, 'PRIORITY', '{"LoggingEnabled": "False"}', '{}', '2027-01-10 03:56:36.633+00', '2027-01-10 03:56:36.633+00', 1799553416808, NULL, 604800000),
	(60, 'ALIBABA', '1234567890123456', 'cn-local', 'selected-fifo', 'FIFO', 0, 30000, 345600000, 0, 65536, NULL, NULL, 'QUEUE', 300000, 'PRIORITY', '{"LoggingEnabled": "False"}', '{}', '2027-01-10 03:56:36.633+00', '2027-01-10 03:56:36.633+00', 1799553416842, NULL, 604800000),
	(61, 'AWS', '000000000000', 'us-east-1', 'cleaned', 'STANDARD', 0, 30000, 345600000, 0, 1048576, NULL, NULL, 'QUEUE', 300000, 'RECEIVE_STATE', '{"SqsManagedSseEnabled": "true"}', '{}', '2027-01-10 03:56:36.722+00', '2027-01-10 03:56:36.722+00', 1799553419396, NULL, 604800000),
	(65, 'ALIBABA', '1234567890123456', 'cn-local', 'cleaned', 'STANDARD', 0, 30000, 345600000, 0, 65536, NULL, NULL, 'QUEUE', 300000, 'PRIORITY', '{"LoggingEnabled": "False"}', '{}', '2027-01-10 03:56:36.633+00', '2027-01-10 03:56:36.633+00', 1799553419596, NULL, 604800000),
	(64, 'OCI', 'oc1', 'local', 'eemz434tsgg3kn7lamfhda674ryf2odrcknfsuwvpwc2sx6ajbluskaoepwj', 'FIFO', 0, 30000, 86400000, 30000, 262144, NULL, NULL, 'MESSAGE_GROUP', 300000, 'CHANNEL', '{"etag": "ba44a31a-9c45-494f-ab65-779a53db07f2", "createdBy": "ocid1.queueworkrequest.oc1.local.5x2ex4ad3j5frkqmshb2drdaklve22daewcarvggrdfwdmnw4hq2beotqpfv", "lifecycle": "CREATING 0", "displayName": "cleaned-fifo", "timeCreated": "1799553396736", "timeUpdated": "1799553396736", "compartmentId": "incidents", "isContentBasedDedupEnabled": "true"}', '{}', '2027-01-10 03:56:36.736+00', '2027-01-10 03:56:36.736+00', 1799553419555, NULL, 604800000),
	(67, 'AWS', '000000000000', 'us-east-1', 'replaying', 'STANDARD', 0, 30000, 345600000, 0, 1048576, NULL, NULL, 'QUEUE', 300000, 'RECEIVE_STATE', '{"SqsManagedSseEnabled": "true"}', '{}', '2027-01-10 03:56:36.722+00', '2027-01-10 03:56:36.722+00', 1799553426634, NULL, 604800000),
	(68, 'AWS', '000000000000', 'us-east-1', 'replaying.fifo', 'FIFO', 0, 30000, 345600000, 0, 1048576, NULL, NULL, 'QUEUE', 300000, 'RECEIVE_STATE', '{"DeduplicationScope": "queue", "FifoThroughputLimit": "perQueue", "SqsManagedSseEnabled": "true", "ContentBasedDeduplication": "false"}', '{}', '2027-01-10 03:56:36.722+00', '2027-01-10 03:56:36.722+00', 1799553426662, NULL, 604800000),
	(69, 'OCI', 'oc1', 'local', 'sdh6b45ugpbcdeg33sou7ajlkcqxr5tynhsketd3jklrw2h4vssi6z7cg6xh', 'STANDARD', 0, 30000, 86400000, 30000, 262144, NULL, NULL, 'QUEUE', 300000, 'CHANNEL', '{"etag": "02331942-eebc-485b-ae44-c250c1198a38", "createdBy": "ocid1.queueworkrequest.oc1.local.meoydzfgb73oxmecxerwctkhwf6dnves7ritxnp7lhyrq67qxjaap3f6b6mf", "lifecycle": "CREATING 0", "displayName": "replaying", "timeCreated": "1799553396736", "timeUpdated": "1799553396736", "compartmentId": "incidents"}', '{}', '2027-01-10 03:56:36.736+00', '2027-01-10 03:56:36.736+00', 1799553426696, NULL, 604800000),
	(70, 'OCI', 'oc1', 'local', 'alysnw36bzc5gn53vfopf6etvjcyex4elm72n3n2ztlzod55ttryysgdjupd', 'FIFO', 0, 30000, 86400000, 30000, 262144, NULL, NULL, 'MESSAGE_GROUP', 300000, 'CHANNEL', '{"etag": "a5a84254-3e66-41f3-ba61-fe45270a4890", "createdBy": "ocid1.queueworkrequest.oc1.local.yqdktwthw2zkoxamhcsd542k3gczleluzmtp2zgi4x6oabguyucezceo2gar", "lifecycle": "CREATING 0", "displayName": "replaying-fifo", "timeCreated": "1799553396736", "timeUpdated": "1799553396736", "compartmentId": "incidents", "isContentBasedDedupEnabled": "true"}', '{}', '2027-01-10 03:56:36.736+00', '2027-01-10 03:56:36.736+00', 1799553426741, NULL, 604800000),
	(71, 'ALIBABA', '1234567890123456', 'cn-local', 'replaying', 'STANDARD', 0, 30000, 345600000, 0, 65536, NULL, NULL, 'QUEUE', 300000, 'PRIORITY', '{"LoggingEnabled": "False"}', '{}', '2027-01-10 03:56:36.633+00', '2027-01-10 03:56:36.633+00', 1799553426772, NULL, 604800000),
	(72, 'ALIBABA', '1234567890123456', 'cn-local', 'replaying-fifo', 'FIFO', 0, 30000, 345600000, 0, 65536, NULL, NULL, 'QUEUE', 300000, 'PRIORITY', '{"LoggingEnabled": "False"}', '{}', '2027-01-10 03:56:36.633+00', '2027-01-10 03:56:36.633+00', 1799553426799, NULL, 604800000),
	(1, 'AWS', '000000000000', 'us-east-1', 'started-named', 'STANDARD', 0, 50000, 345600000, 0, 1048576, NULL, NULL, 'QUEUE', 300000, 'RECEIVE_STATE', '{"SqsManagedSseEnabled": "true"}', '{}', '2027-01-10 03:56:26.693+00', '2027-01-10 03:56:36.722+00', 1799553433792, NULL, NULL),
	(3, 'OCI', 'oc1', 'local', '6gl7gctprtiozbi4e77gxemwyr2tqi4uwxzavnuj6iyrncfysa5lm3hyhwq3', 'STANDARD', 0, 50000, 86400000, 30000, 262144, NULL, NULL, 'QUEUE', 300000, 'CHANNEL', '{"etag": "425d237a-899c-4056-bbd3-fa7c02ad4c90", "createdBy": "ocid1.queueworkrequest.oc1.local.xwhuaktmmnn5b54syywo2p2uefvljycx4di656dsuxlteeyasjp2o4khy7pn", "lifecycle": "UPDATING 0", "displayName": "started-named", "timeCreated": "1799553387112", "timeUpdated": "1799553396736", "compartmentId": "files"}', '{}', '2027-01-10 03:56:27.123+00', '2027-01-10 03:56:36.736+00', 1799553433893, NULL, NULL),
	(73, 'AWS', '000000000000', 'us-east-1', 'applied-named', 'STANDARD', 0, 50000, 345600000, 0, 1048576, NULL, NULL, 'QUEUE', 300000, 'RECEIVE_STATE', '{"SqsManagedSseEnabled": "true"}', '{}', '2027-01-10 03:56:36.722+00', '2027-01-10 03:56:36.722+00', 1799553434518, NULL, NULL),
	(74, 'OCI', 'oc1', 'local', 'qmwrfdc4qe4e3o6hyrj2uzye5ssh7zcphisdsqmrfy5jmfgz3v2kbe5ixnzg', 'STANDARD', 0, 50000, 86400000, 30000, 262144, NULL, NULL, 'QUEUE', 300000, 'CHANNEL', '{"etag": "84995773-db6a-4bdb-bd79-348aa4b22852", "createdBy": "ocid1.queueworkrequest.oc1.local.axgsjggtmjewserlvt2l2g4tu45jmaub4wtnah3zo44guzp2bh7kkpjk7hlq", "lifecycle": "UPDATING 0", "displayName": "applied-named", "timeCreated": "1799553396736", "timeUpdated": "1799553396736", "compartmentId": "files"}', '{}', '2027-01-10 03:56:36.736+00', '2027-01-10 03:56:36.736+00', 1799553434644, NULL, NULL),
	(75, 'ALIBABA', '1234567890123456', 'cn-local', 'applied-named', 'STANDARD', 0, 50000, 345600000, 0, 65536, NULL, NULL, 'QUEUE', 300000, 'PRIORITY', '{"LoggingEnabled": "False"}', '{}', '2027-01-10 03:56:36.633+00', '2027-01-10 03:56:36.633+00', 1799553434755, NULL, NULL),
	(76, 'AWS', '000000000000', 'us-east-1', 'applied-unnamed', 'STANDARD', 0, 50000, 345600000, 0, 1048576, NULL, NULL, 'QUEUE', 300000, 'RECEIVE_STATE', '{"SqsManagedSseEnabled": "true"}', '{}', '2027-01-10 03:56:36.722+00', '2027-01-10 03:56:36.722+00', 1799553435175, NULL, NULL),
	(77, 'OCI', 'oc1', 'local', '3wz5jdfcqb4hjpghdxrogltjqlnlkg6dvpjpuse7b2znqwlnxtq6trldkgkq', 'STANDARD', 0, 50000, 86400000, 30000, 262144, NULL, NULL, 'QUEUE', 300000, 'CHANNEL', '{"etag": "13e1fc0d-8f81-44b7-9a10-650b07803e2e", "createdBy": "ocid1.queueworkrequest.oc1.local.sjbvv2usiyfphgnprmqyfrcc4sq5ulkz5vbn3jbfc7lqkr5bazjows6f4qwa", "lifecycle": "UPDATING 0", "displayName": "applied-unnamed", "timeCreated": "1799553396736", "timeUpdated": "1799553396736", "compartmentId": "files"}', '{}', '2027-01-10 03:56:36.736+00', '2027-01-10 03:56:36.736+00', 1799553435242, NULL, NULL),
	(78, 'ALIBABA', '1234567890123456', 'cn-local', 'applied-unnamed', 'STANDARD', 0, 50000, 345600000, 0, 65536, NULL, NULL, 'QUEUE', 300000, 'PRIORITY', '{"LoggingEnabled": "False"}', '{}', '2027-01-10 03:56:36.633+00', '2027-01-10 03:56:36.633+00', 1799553435310, NULL, NULL);
INSERT INTO public.remote_function VALUES
	('000000000000', 'us-east-1', 'billing', 'http://endpoint.invalid/billing', NULL, 8000, false, false, NULL, NULL, NULL);
INSERT INTO public.replay_record VALUES
	(30, 929946833336143872, 929946836049858560, 1799553396722, 1799553403306, 39, NULL),
	(31, 929946839313027072, 929946840952999936, 1799553396722, 1799553404463, 40, 'customer'),
	(32, 929946842978848768, 929946844623015936, 1799553396736, 1799553405342, 41, NULL),
	(33, 929946846996992000, 908151219515392, 1799553396736, 1799553406329, 43, 'customer'),
	(34, 929946851401011200, 929946852411838464, 1799553396633, 1799553407193, 45, NULL),
	(35, 929946853577854976, 929946854571905024, 1799553396633, 1799553407708, 46, 'customer'),
	(36, 929946858149646336, 929946859605069824, 1799553396722, 1799553408911, 47, NULL),
	(36, 929946858581659648, 929946859605069825, 1799553396722, 1799553408911, 47, NULL),
	(37, 929946860372627456, 929946862302007296, 1799553396722, 1799553409554, 48, 'customer'),
	(37, 929946860708171776, 929946862302007297, 1799553396722, 1799553409554, 48, 'customer'),
	(38, 929946863069564928, 929946866857021440, 1799553396736, 1799553410637, 49, NULL),
	(38, 929946863996506112, 929946866857021441, 1799553396736, 1799553410637, 49, NULL),
	(39, 929946867951734784, 908151241617408, 1799553396736, 1799553411726, 51, 'customer'),
	(39, 929946868702515200, 908151241617409, 1799553396736, 1799553411726, 51, 'customer'),
	(40, 929946871969878016, 929946873773428736, 1799553396633, 1799553412287, 53, NULL),
	(40, 929946872225730560, 929946873773428737, 1799553396633, 1799553412287, 53, NULL),
	(41, 929946874671009792, 929946876323565568, 1799553396633, 1799553412904, 54, 'customer'),
	(41, 929946874977193984, 929946876323565569, 1799553396633, 1799553412904, 54, 'customer'),
	(67, 929946934750220288, 929946937858199552, 1799553396722, 1799553427567, 91, NULL),
	(68, 929946938407653376, 929946942757146624, 1799553396722, 1799553428736, 92, 'customer'),
	(69, 929946943407263744, 929946947647705088, 1799553396736, 1799553429901, 93, NULL),
	(70, 929946948067135488, 908151321104384, 1799553396736, 1799553431131, 96, 'customer'),
	(71, 929946953410678784, 929946958011830272, 1799553396633, 1799553432379, 97, NULL),
	(72, 929946958330597376, 929946963103715328, 1799553396633, 1799553433584, 98, 'customer');
INSERT INTO public.schema_compatibility VALUES
	('1', '1'),
	('3', '2'),
	('5', '4'),
	('12', '11');
INSERT INTO public.subscription VALUES
	(1, 1, 'b12fbd01-f108-4990-b2f4-6435e071f5a9', 'arn:aws:sqs:us-east-1:000000000000:started-named', 'started-named', 'sqs', 'NONE', NULL, '2027-01-10 03:56:26.939+00', '2027-01-10 03:56:26.939+00', NULL, '{"Owner": "000000000000", "Status": "CONFIRMED", "Protocol": "sqs", "TrustedQueues": "arn:aws:sqs:us-east-1:000000000000:started-named", "SubscriptionPrincipal": "arn:aws:iam::000000000000:root", "AuthenticateOnUnsubscribe": "true", "ConfirmationWasAuthenticated": "true"}', '000000000000', 'us-east-1', NULL, NULL, NULL, 1),
	(2, 2, '290efa3a-f814-46bc-a280-4bf7c5d6f5ee', 'arn:aws:sqs:us-east-1:000000000000:started-unnamed', 'started-unnamed', 'sqs', 'NONE', NULL, '2027-01-10 03:56:27.064+00', '2027-01-10 03:56:27.064+00', NULL, '{"Owner": "000000000000", "Status": "CONFIRMED", "Protocol": "sqs", "TrustedQueues": "arn:aws:sqs:us-east-1:000000000000:started-unnamed", "SubscriptionPrincipal": "arn:aws:iam::000000000000:root", "AuthenticateOnUnsubscribe": "true", "ConfirmationWasAuthenticated": "true"}', '000000000000', 'us-east-1', NULL, NULL, NULL, 1),
	(3, 3, 'started-named', 'acs:mns:cn-local:1234567890123456:queues/started-named', 'started-named', 'XML', 'BACKOFF', NULL, '2027-01-10 03:56:27.339+00', '2027-01-10 03:56:27.339+00', NULL, '{}', NULL, NULL, NULL, NULL, NULL, 1),
	(4, 4, 'started-unnamed', 'acs:mns:cn-local:1234567890123456:queues/started-unnamed', 'started-unnamed', 'XML', 'BACKOFF', NULL, '2027-01-10 03:56:27.418+00', '2027-01-10 03:56:27.418+00', NULL, '{}', NULL, NULL, NULL, NULL, NULL, 1),
	(5, 5, '0f2925ee-c8cf-481d-8f49-ce31d6f250ba', 'arn:aws:sqs:us-east-1:000000000000:subscriber', 'subscriber', 'sqs', 'NONE', NULL, '2027-01-10 03:56:36.722+00', '2027-01-10 03:56:36.722+00', NULL, '{"Owner": "000000000000", "Status": "CONFIRMED", "Protocol": "sqs", "FilterPolicy": "{\"kind\":[\"order\"]}", "FilterPolicyScope": "MessageBody", "RawMessageDelivery": "true", "SubscriptionPrincipal": "arn:aws:iam::000000000000:user/polyqueue", "AuthenticateOnUnsubscribe": "true", "ConfirmationWasAuthenticated": "true"}', '000000000000', 'us-east-1', NULL, NULL, NULL, 2),
	(6, 5, 'fc006f5b-2ae5-46d5-8991-f5c1e39b6884', 'http://endpoint.invalid/sns', NULL, 'http', 'NONE', NULL, '2027-01-10 03:56:36.722+00', '2027-01-10 03:56:36.722+00', 'dead', '{"Owner": "000000000000", "Token": "0488f9933edeec6965d385962c7c11657137e4d5690f260614acea685c68f5cf61726e3a6177733a736e733a75732d656173742d313a3030303030303030303030303a6576656e7473", "Status": "CONFIRMED", "Protocol": "http", "RedrivePolicy": "{\"deadLetterTargetArn\": \"arn:aws:sqs:us-east-1:000000000000:dead\"}", "SubscriptionPrincipal": "arn:aws:iam::000000000000:user/polyqueue", "AuthenticateOnUnsubscribe": "false", "ConfirmationWasAuthenticated": "false"}', NULL, NULL, '000000000000', 'us-east-1', NULL, 6),
	(7, 7, 'web', 'http://endpoint.invalid/mns', NULL, 'SIMPLIFIED', 'BACKOFF', 'urgent', '2027-01-10 03:56:36.633+00', '2027-01-10 03:56:36.633+00', NULL, '{}', NULL, NULL, NULL, NULL, NULL, 1),
	(8, 8, '41d8b16d-df96-41f2-8338-8cb9d74c442f', 'arn:aws:sqs:us-east-1:111122223333:started-named', 'started-named', 'sqs', 'NONE', NULL, '2027-01-10 03:56:40.258+00', '2027-01-10 03:56:40.258+00', NULL, '{"Owner": "111122223333", "Status": "CONFIRMED", "Protocol": "sqs", "TrustedQueues": "arn:aws:sqs:us-east-1:111122223333:started-named", "SubscriptionPrincipal": "arn:aws:iam::111122223333:root", "AuthenticateOnUnsubscribe": "true", "ConfirmationWasAuthenticated": "true"}', '111122223333', 'us-east-1', NULL, NULL, NULL, 1),
	(9, 9, '7c22c0d9-1f92-478d-8577-158342c5b17d', 'arn:aws:sqs:us-east-1:111122223333:started-unnamed', 'started-unnamed', 'sqs', 'NONE', NULL, '2027-01-10 03:56:40.296+00', '2027-01-10 03:56:40.296+00', NULL, '{"Owner": "111122223333", "Status": "CONFIRMED", "Protocol": "sqs", "TrustedQueues": "arn:aws:sqs:us-east-1:111122223333:started-unnamed", "SubscriptionPrincipal": "arn:aws:iam::111122223333:root", "AuthenticateOnUnsubscribe": "true", "ConfirmationWasAuthenticated": "true"}', '111122223333', 'us-east-1', NULL, NULL, NULL, 1),
	(10, 10, 'started-named', 'acs:mns:cn-local:1234567890123456:queues/started-named', 'started-named', 'XML', 'BACKOFF', NULL, '2027-01-10 03:56:40.378+00', '2027-01-10 03:56:40.378+00', NULL, '{}', NULL, NULL, NULL, NULL, NULL, 1),
	(11, 11, 'started-unnamed', 'acs:mns:cn-local:1234567890123456:queues/started-unnamed', 'started-unnamed', 'XML', 'BACKOFF', NULL, '2027-01-10 03:56:40.427+00', '2027-01-10 03:56:40.427+00', NULL, '{}', NULL, NULL, NULL, NULL, NULL, 1),
	(12, 12, '43b79c17-e0b4-4f18-bc34-852471885c8a', 'arn:aws:sqs:us-east-1:000000000000:applied-named', 'applied-named', 'sqs', 'NONE', NULL, '2027-01-10 03:56:36.722+00', '2027-01-10 03:56:36.722+00', NULL, '{"Owner": "000000000000", "Status": "CONFIRMED", "Protocol": "sqs", "TrustedQueues": "arn:aws:sqs:us-east-1:000000000000:applied-named", "SubscriptionPrincipal": "arn:aws:iam::000000000000:root", "AuthenticateOnUnsubscribe": "true", "ConfirmationWasAuthenticated": "true"}', '000000000000', 'us-east-1', NULL, NULL, NULL, 1),
	(13, 13, 'applied-named', 'acs:mns:cn-local:1234567890123456:queues/applied-named', 'applied-named', 'XML', 'BACKOFF', NULL, '2027-01-10 03:56:36.633+00', '2027-01-10 03:56:36.633+00', NULL, '{}', NULL, NULL, NULL, NULL, NULL, 1),
	(14, 14, 'a9b06a01-df6a-4f9b-a99e-e91c5a1015a8', 'arn:aws:sqs:us-east-1:000000000000:applied-unnamed', 'applied-unnamed', 'sqs', 'NONE', NULL, '2027-01-10 03:56:36.722+00', '2027-01-10 03:56:36.722+00', NULL, '{"Owner": "000000000000", "Status": "CONFIRMED", "Protocol": "sqs", "TrustedQueues": "arn:aws:sqs:us-east-1:000000000000:applied-unnamed", "SubscriptionPrincipal": "arn:aws:iam::000000000000:root", "AuthenticateOnUnsubscribe": "true", "ConfirmationWasAuthenticated": "true"}', '000000000000', 'us-east-1', NULL, NULL, NULL, 1),
	(15, 15, 'applied-unnamed', 'acs:mns:cn-local:1234567890123456:queues/applied-unnamed', 'applied-unnamed', 'XML', 'BACKOFF', NULL, '2027-01-10 03:56:36.633+00', '2027-01-10 03:56:36.633+00', NULL, '{}', NULL, NULL, NULL, NULL, NULL, 1);
INSERT INTO public.test_account VALUES
	('default', '["{\"lambda\": {\"functions\": [{\"name\": \"billing\", \"endpoint\": \"http://endpoint.invalid/billing\", \"Timeout\": 8}]}}"]', '[]', false, 1799553396277),
	('111122223333', '["{\"lambda\":{\"functions\":[]},\"sns\":{\"topics\":[]},\"sqs\":{\"queues\":[{\"name\":\"Invoices\",\"DelaySeconds\":7,\"tags\":{}}],\"externalQueues\":[]}}"]', '[{"kind":"QUEUE","stack":"","logicalId":"Invoices","name":"Invoices","environment":{},"unresolved":{},"timeoutSeconds":0}]', false, 1799553400213);
INSERT INTO public.topic VALUES
	(1, 'AWS', '000000000000', 'us-east-1', 'started-named', 262144, 86400000, '{}', '2027-01-10 03:56:26.875+00', '2027-01-10 03:56:26.875+00', '{}', NULL, 1),
	(2, 'AWS', '000000000000', 'us-east-1', 'started-unnamed', 262144, 86400000, '{}', '2027-01-10 03:56:27.042+00', '2027-01-10 03:56:27.042+00', '{}', NULL, 1),
	(3, 'ALIBABA', '1234567890123456', 'cn-local', 'started-named', 65536, 86400000, '{"LoggingEnabled": "False"}', '2027-01-10 03:56:27.32+00', '2027-01-10 03:56:27.32+00', '{}', NULL, 1),
	(4, 'ALIBABA', '1234567890123456', 'cn-local', 'started-unnamed', 65536, 86400000, '{"LoggingEnabled": "False"}', '2027-01-10 03:56:27.386+00', '2027-01-10 03:56:27.386+00', '{}', NULL, 1),
	(5, 'AWS', '000000000000', 'us-east-1', 'events', 262144, 86400000, '{"DisplayName": "Shop"}', '2027-01-10 03:56:36.722+00', '2027-01-10 03:56:36.722+00', '{"team": "shop"}', NULL, 6),
	(6, 'AWS', '000000000000', 'us-east-1', 'events.fifo', 262144, 86400000, '{"FifoTopic": "true"}', '2027-01-10 03:56:36.722+00', '2027-01-10 03:56:36.722+00', '{}', 'TOPIC', 0),
	(7, 'ALIBABA', '1234567890123456', 'cn-local', 'news', 32768, 86400000, '{"LoggingEnabled": "False"}', '2027-01-10 03:56:36.633+00', '2027-01-10 03:56:36.633+00', '{}', NULL, 1),
	(8, 'AWS', '111122223333', 'us-east-1', 'started-named', 262144, 86400000, '{}', '2027-01-10 03:56:40.25+00', '2027-01-10 03:56:40.25+00', '{}', NULL, 1),
	(9, 'AWS', '111122223333', 'us-east-1', 'started-unnamed', 262144, 86400000, '{}', '2027-01-10 03:56:40.281+00', '2027-01-10 03:56:40.281+00', '{}', NULL, 1),
	(10, 'ALIBABA', '111122223333', 'cn-local', 'started-named', 65536, 86400000, '{"LoggingEnabled": "False"}', '2027-01-10 03:56:40.371+00', '2027-01-10 03:56:40.371+00', '{}', NULL, 1),
	(11, 'ALIBABA', '111122223333', 'cn-local', 'started-unnamed', 65536, 86400000, '{"LoggingEnabled": "False"}', '2027-01-10 03:56:40.412+00', '2027-01-10 03:56:40.412+00', '{}', NULL, 1),
	(12, 'AWS', '000000000000', 'us-east-1', 'applied-named', 262144, 86400000, '{}', '2027-01-10 03:56:36.722+00', '2027-01-10 03:56:36.722+00', '{}', NULL, 1),
	(13, 'ALIBABA', '1234567890123456', 'cn-local', 'applied-named', 65536, 86400000, '{"LoggingEnabled": "False"}', '2027-01-10 03:56:36.633+00', '2027-01-10 03:56:36.633+00', '{}', NULL, 1),
	(14, 'AWS', '000000000000', 'us-east-1', 'applied-unnamed', 262144, 86400000, '{}', '2027-01-10 03:56:36.722+00', '2027-01-10 03:56:36.722+00', '{}', NULL, 1),
	(15, 'ALIBABA', '1234567890123456', 'cn-local', 'applied-unnamed', 65536, 86400000, '{"LoggingEnabled": "False"}', '2027-01-10 03:56:36.633+00', '2027-01-10 03:56:36.633+00', '{}', NULL, 1);
INSERT INTO public.topic_deduplication VALUES
	(6, 1799553696722, 929946806295465984, 929946806308048896, '', 'a');
INSERT INTO public.topic_sequence VALUES
	(6, 929946806308048896);
INSERT INTO public.work_request VALUES
	('ocid1.queueworkrequest.oc1.local.xwhuaktmmnn5b54syywo2p2uefvljycx4di656dsuxlteeyasjp2o4khy7pn', 'OCI', 'oc1', 'CREATE_QUEUE', 'files', '{"resource": "ocid1.queue.oc1.local.6gl7gctprtiozbi4e77gxemwyr2tqi4uwxzavnuj6iyrncfysa5lm3hyhwq3", "queueName": "started-named"}', NULL, NULL, NULL, '2027-01-10 03:56:27.112+00', '2027-01-10 03:56:27.112+00'),
	('ocid1.queueworkrequest.oc1.local.qyi5cl5xob4pzro4cveqr4mzln6o5eunzsv63ywk6h5ajd35jbv6r2ztolzq', 'OCI', 'oc1', 'CREATE_QUEUE', 'files', '{"resource": "ocid1.queue.oc1.local.pdrl7driqpubboidck2xm5iabqw2ppjwe4y5orewbjxhnyj4xzccuq3hropt", "queueName": "started-unnamed"}', NULL, NULL, NULL, '2027-01-10 03:56:27.189+00', '2027-01-10 03:56:27.189+00'),
	('ocid1.queueworkrequest.oc1.local.be4eomuwakpco22aengto56epjrv3u2cd6ycg2gmssg52drk6l36wfkrpqfk', 'OCI', 'oc1', 'CREATE_QUEUE', 'shop', '{"resource": "ocid1.queue.oc1.local.pt4m5ho6wgihwa5p65oagy3pufnllpymklfggpszghjmj7i7nifh3wnpkxnp", "queueName": "jobs"}', 'CREATE_QUEUE ', 'jobs', '021ac2f6af562e3bae058e6548aca59779945e9eee611e6b4bd79de027361ab3', '2027-01-10 03:56:36.736+00', '2027-01-10 03:56:36.736+00'),
	('ocid1.queueworkrequest.oc1.local.avwyqjeizolnjty3n3cju2nrzmdsange3aej7o33lbtccy5tncrze6aue3ms', 'OCI', 'oc1', 'CREATE_QUEUE', 'shop', '{"resource": "ocid1.queue.oc1.local.tyrntihh2f2duzf2slcv5fcbwan6yy4rk7tdu5bssx5d77m4j4uc6vzhorcc", "queueName": "ordered"}', 'CREATE_QUEUE ', 'ordered', '2f3bcb550e56c7fc6bc726f890ca0df2080ee7d778d792d288002e90cf61ddb4', '2027-01-10 03:56:36.736+00', '2027-01-10 03:56:36.736+00'),
	('ocid1.queueworkrequest.oc1.local.6b2bavztjgmzts3grye2nye2gegxmrsyk4ab7vhskj4ff2t5dc6gbyl7dyrs', 'OCI', 'oc1', 'CREATE_CONSUMER_GROUP', 'shop', '{"resource": "ocid1.queueconsumergroup.oc1.local.pt4m5ho6wgihwa5p65oagy3pufnllpwrnzqdin2caoj2feuxnxqy4hisgleb", "queueName": "jobs"}', NULL, NULL, NULL, '2027-01-10 03:56:36.736+00', '2027-01-10 03:56:36.736+00'),
	('ocid1.queueworkrequest.oc1.local.m2fpfbm5uou7qlukqfqaadr5yvb5vvyahabkzoces7azkcie4swoymte2vyg', 'OCI', 'oc1', 'DELETE_QUEUE', 'shop', '{"resource": "ocid1.queue.oc1.local.afxiar2asqpd62ylg4potybhxxre63gjlg75bhskj6je7t3hvpn7iezrvrdm", "queueName": "deleted"}', NULL, NULL, NULL, '2027-01-10 03:56:36.736+00', '2027-01-10 03:56:36.736+00'),
	('ocid1.queueworkrequest.oc1.local.u3m57bjh7thyswhjhhwakhrjpcwlj7xxtncrdoh2kernptezn35kgmi2li76', 'OCI', 'oc1', 'CREATE_QUEUE', 'shop', '{"resource": "ocid1.queue.oc1.local.afxiar2asqpd62ylg4potybhxxre63gjlg75bhskj6je7t3hvpn7iezrvrdm", "queueName": "deleted"}', 'CREATE_QUEUE ', 'deleted', '', '2027-01-10 03:56:36.736+00', '2027-01-10 03:56:36.736+00'),
	('ocid1.queueworkrequest.oc1.local.s7zqj752de4ozgz6a43wziadomc2uqkvktn4nukenodewedmrzcy3erzvsj4', 'OCI', '111122223333', 'CREATE_QUEUE', 'files', '{"resource": "ocid1.queue.oc1.local.6gl7gctprtiozbi4e77gxemwyr2tqi4uwxzavnuj6iyrncfysa5lm3hyhwq3", "queueName": "started-named"}', NULL, NULL, NULL, '2027-01-10 03:56:40.316+00', '2027-01-10 03:56:40.316+00'),
	('ocid1.queueworkrequest.oc1.local.s4nl3eg4q4t4qz57vh454jievt74cbxq7suraaqxk66x5avgmvhlrtkktgbs', 'OCI', '111122223333', 'CREATE_QUEUE', 'files', '{"resource": "ocid1.queue.oc1.local.pdrl7driqpubboidck2xm5iabqw2ppjwe4y5orewbjxhnyj4xzccuq3hropt", "queueName": "started-unnamed"}', NULL, NULL, NULL, '2027-01-10 03:56:40.33+00', '2027-01-10 03:56:40.33+00'),
	('ocid1.queueworkrequest.oc1.local.4s54akancg3yuryvqazyzkzp67mfmhnvk6ajldbny62w4xhsej73mcav4mee', 'OCI', 'oc1', 'CREATE_QUEUE', 'incidents', '{"resource": "ocid1.queue.oc1.local.fd4io252he6bxgihxuvrxrlsqmwrsgiundftxkysegk6ju2mfthmyjskcca3", "queueName": "archived"}', NULL, NULL, NULL, '2027-01-10 03:56:36.736+00', '2027-01-10 03:56:36.736+00'),
	('ocid1.queueworkrequest.oc1.local.3wcv4r6va4pp3kxugizy5zi4xygrw7ogwk3ghvfvhlgycloycvfcmrpfjq35', 'OCI', 'oc1', 'CREATE_QUEUE', 'incidents', '{"resource": "ocid1.queue.oc1.local.uyugkwlumg6pab6n5dg465ay5laywivj4nxvzhcht5gtjn5l25q4pbtc5hl3", "queueName": "archived-fifo"}', NULL, NULL, NULL, '2027-01-10 03:56:36.736+00', '2027-01-10 03:56:36.736+00'),
	('ocid1.queueworkrequest.oc1.local.kpkeb2zdctfm2pkiyslsj3rcrya7bzocf3i3na6zhtmhpj3fwennsjgxsulz', 'OCI', 'oc1', 'CREATE_QUEUE', 'incidents', '{"resource": "ocid1.queue.oc1.local.yqqjwtrz3rithsust3b7c3uyl6rrnzzkazic5py2lvakaamtxybd26yh2nqi", "queueName": "replayed"}', NULL, NULL, NULL, '2027-01-10 03:56:36.736+00', '2027-01-10 03:56:36.736+00'),
	('ocid1.queueworkrequest.oc1.local.ezcittvggsiyyr6r547sdexgpjeneux6fqcdgj2ux6xhyq4qngfzyqdqbmkx', 'OCI', 'oc1', 'CREATE_QUEUE', 'incidents', '{"resource": "ocid1.queue.oc1.local.rs5v5syn3nim5aoqvkzghjzd7umuewf2iemjy47r5emuwtocftmgtve67yqu", "queueName": "replayed-fifo"}', NULL, NULL, NULL, '2027-01-10 03:56:36.736+00', '2027-01-10 03:56:36.736+00'),
	('ocid1.queueworkrequest.oc1.local.zrbh5dwi2eefuddefy6ukx4isvssuvo52n3smfvstd4hfgrbinhcreyj5wwv', 'OCI', 'oc1', 'CREATE_QUEUE', 'incidents', '{"resource": "ocid1.queue.oc1.local.cczbuwdk22xyuw7t3vb65g63aae7hwewvksqgdlum4ueqjj7cg4c5r6vpvvc", "queueName": "paused"}', NULL, NULL, NULL, '2027-01-10 03:56:36.736+00', '2027-01-10 03:56:36.736+00'),
	('ocid1.queueworkrequest.oc1.local.lxsdffxacykcwhj7y3uea2spfj3ww3w23lmcgx6sodcryvl2wvclx7zc3wj2', 'OCI', 'oc1', 'CREATE_QUEUE', 'incidents', '{"resource": "ocid1.queue.oc1.local.qfugontlskmha4m2rd5vbk7kjba7bw3fxgk55kxm5yxwhsaokqz2ufztiqy7", "queueName": "paused-fifo"}', NULL, NULL, NULL, '2027-01-10 03:56:36.736+00', '2027-01-10 03:56:36.736+00'),
	('ocid1.queueworkrequest.oc1.local.jksx6hpcxl36ost34jny4iu2szad52y446ho35az4earopsxjphcy5doumxk', 'OCI', 'oc1', 'CREATE_QUEUE', 'incidents', '{"resource": "ocid1.queue.oc1.local.bkpw6c2duwtp6xxt4hkmo3hc4hgdy7fy5jhgsln4si45yjhq2mad7k6t6otr", "queueName": "timed"}', NULL, NULL, NULL, '2027-01-10 03:56:36.736+00', '2027-01-10 03:56:36.736+00'),
	('ocid1.queueworkrequest.oc1.local.zkqeb3f2wj5z42g6ttapirjfzsmwvps34p7455b7airgkcnkmitnk2ivwznv', 'OCI', 'oc1', 'CREATE_QUEUE', 'incidents', '{"resource": "ocid1.queue.oc1.local.bpzmabi5fskbrunumjfdviixb2avzisq5rw4nwsnyhsmejwmbacqakduqznv", "queueName": "timed-fifo"}', NULL, NULL, NULL, '2027-01-10 03:56:36.736+00', '2027-01-10 03:56:36.736+00'),
	('ocid1.queueworkrequest.oc1.local.yj6beadu4f7xhqhh33lk7su3tcaqf4zsgwrtedvl2wzt7joep5bczxmltgow', 'OCI', 'oc1', 'CREATE_QUEUE', 'incidents', '{"resource": "ocid1.queue.oc1.local.g2qt7abkhy3esgvyieji7mzfl4ifcgxc3hw5gg32ulxs6mywoujvgredcamo", "queueName": "grouped"}', NULL, NULL, NULL, '2027-01-10 03:56:36.736+00', '2027-01-10 03:56:36.736+00'),
	('ocid1.queueworkrequest.oc1.local.gxsohtil7r52y5wwchf7qb6ast3735myugswpxnoinxfigrso4qyd35nc5qt', 'OCI', 'oc1', 'CREATE_CONSUMER_GROUP', 'incidents', '{"resource": "ocid1.queueconsumergroup.oc1.local.g2qt7abkhy3esgvyieji7mzfl4ifcgsogt7ii6jgabvwf7rhdidqlrfco6hj", "queueName": "grouped"}', NULL, NULL, NULL, '2027-01-10 03:56:36.736+00', '2027-01-10 03:56:36.736+00'),
	('ocid1.queueworkrequest.oc1.local.gkk2wtd5hclchqly7rluzmmrwnpbnuqcr7pfochp2v4kajxy7su4kqyapzj3', 'OCI', 'oc1', 'CREATE_QUEUE', 'incidents', '{"resource": "ocid1.queue.oc1.local.jui7mgmpc7vacqjhifzfpif5zrlwbpyrrn4pl6otpxvnponjgolqqvbzwxyd", "queueName": "selected"}', NULL, NULL, NULL, '2027-01-10 03:56:36.736+00', '2027-01-10 03:56:36.736+00'),
	('ocid1.queueworkrequest.oc1.local.azm7bxdjncmode4hrzx5jsawaha6hvvynad6nohboukxlj77ukv3uvb2ospk', 'OCI', 'oc1', 'CREATE_QUEUE', 'incidents', '{"resource": "ocid1.queue.oc1.local.hqoh3vs5vwi3daziitx7iwjtrxbo4tsmic36k7aiu2wgsyhl6ioyqwpwalwg", "queueName": "selected-fifo"}', NULL, NULL, NULL, '2027-01-10 03:56:36.736+00', '2027-01-10 03:56:36.736+00'),
	('ocid1.queueworkrequest.oc1.local.5m7hiuyy65yoskbgdcdg3nqlmkj7yobmge6qy45kadtzz7mvugc5gf753wyr', 'OCI', 'oc1', 'CREATE_QUEUE', 'incidents', '{"resource": "ocid1.queue.oc1.local.7cepczhbskicp2aoaqtvkwrsdg5gm5cu56lgm2isv2x22i4uriaqo356oat5", "queueName": "cleaned"}', NULL, NULL, NULL, '2027-01-10 03:56:36.736+00', '2027-01-10 03:56:36.736+00'),
	('ocid1.queueworkrequest.oc1.local.5x2ex4ad3j5frkqmshb2drdaklve22daewcarvggrdfwdmnw4hq2beotqpfv', 'OCI', 'oc1', 'CREATE_QUEUE', 'incidents', '{"resource": "ocid1.queue.oc1.local.eemz434tsgg3kn7lamfhda674ryf2odrcknfsuwvpwc2sx6ajbluskaoepwj", "queueName": "cleaned-fifo"}', NULL, NULL, NULL, '2027-01-10 03:56:36.736+00', '2027-01-10 03:56:36.736+00'),
	('ocid1.queueworkrequest.oc1.local.meoydzfgb73oxmecxerwctkhwf6dnves7ritxnp7lhyrq67qxjaap3f6b6mf', 'OCI', 'oc1', 'CREATE_QUEUE', 'incidents', '{"resource": "ocid1.queue.oc1.local.sdh6b45ugpbcdeg33sou7ajlkcqxr5tynhsketd3jklrw2h4vssi6z7cg6xh", "queueName": "replaying"}', NULL, NULL, NULL, '2027-01-10 03:56:36.736+00', '2027-01-10 03:56:36.736+00'),
	('ocid1.queueworkrequest.oc1.local.yqdktwthw2zkoxamhcsd542k3gczleluzmtp2zgi4x6oabguyucezceo2gar', 'OCI', 'oc1', 'CREATE_QUEUE', 'incidents', '{"resource": "ocid1.queue.oc1.local.alysnw36bzc5gn53vfopf6etvjcyex4elm72n3n2ztlzod55ttryysgdjupd", "queueName": "replaying-fifo"}', NULL, NULL, NULL, '2027-01-10 03:56:36.736+00', '2027-01-10 03:56:36.736+00'),
	('ocid1.queueworkrequest.oc1.local.5crotlp2gi74kg2elujelf3um22wc4ewibjpip4azx4lub7k73dqmn46b7qv', 'OCI', 'oc1', 'UPDATE_QUEUE', 'files', '{"resource": "ocid1.queue.oc1.local.6gl7gctprtiozbi4e77gxemwyr2tqi4uwxzavnuj6iyrncfysa5lm3hyhwq3", "queueName": "started-named"}', NULL, NULL, NULL, '2027-01-10 03:56:36.736+00', '2027-01-10 03:56:36.736+00'),
	('ocid1.queueworkrequest.oc1.local.cjt67jjbusott276dxzdob6sdijpv7y7f6ltxwvbltv733bdre3h4ar5s7jd', 'OCI', 'oc1', 'UPDATE_QUEUE', 'files', '{"resource": "ocid1.queue.oc1.local.pdrl7driqpubboidck2xm5iabqw2ppjwe4y5orewbjxhnyj4xzccuq3hropt", "queueName": "started-unnamed"}', NULL, NULL, NULL, '2027-01-10 03:56:36.736+00', '2027-01-10 03:56:36.736+00'),
	('ocid1.queueworkrequest.oc1.local.axgsjggtmjewserlvt2l2g4tu45jmaub4wtnah3zo44guzp2bh7kkpjk7hlq', 'OCI', 'oc1', 'CREATE_QUEUE', 'files', '{"resource": "ocid1.queue.oc1.local.qmwrfdc4qe4e3o6hyrj2uzye5ssh7zcphisdsqmrfy5jmfgz3v2kbe5ixnzg", "queueName": "applied-named"}', NULL, NULL, NULL, '2027-01-10 03:56:36.736+00', '2027-01-10 03:56:36.736+00'),
	('ocid1.queueworkrequest.oc1.local.mneteqmfruwzgymncdx6ujutbvl6cxahbcm2imxvybmdokow4io75tsmpoqu', 'OCI', 'oc1', 'UPDATE_QUEUE', 'files', '{"resource": "ocid1.queue.oc1.local.qmwrfdc4qe4e3o6hyrj2uzye5ssh7zcphisdsqmrfy5jmfgz3v2kbe5ixnzg", "queueName": "applied-named"}', NULL, NULL, NULL, '2027-01-10 03:56:36.736+00', '2027-01-10 03:56:36.736+00'),
	('ocid1.queueworkrequest.oc1.local.sjbvv2usiyfphgnprmqyfrcc4sq5ulkz5vbn3jbfc7lqkr5bazjows6f4qwa', 'OCI', 'oc1', 'CREATE_QUEUE', 'files', '{"resource": "ocid1.queue.oc1.local.3wz5jdfcqb4hjpghdxrogltjqlnlkg6dvpjpuse7b2znqwlnxtq6trldkgkq", "queueName": "applied-unnamed"}', NULL, NULL, NULL, '2027-01-10 03:56:36.736+00', '2027-01-10 03:56:36.736+00'),
	('ocid1.queueworkrequest.oc1.local.bkisfs6rzcptpnfy4cqo2r7rzfejoq4s53t3hh7iwxljswmf3h3mkx2a2hep', 'OCI', 'oc1', 'UPDATE_QUEUE', 'files', '{"resource": "ocid1.queue.oc1.local.3wz5jdfcqb4hjpghdxrogltjqlnlkg6dvpjpuse7b2znqwlnxtq6trldkgkq", "queueName": "applied-unnamed"}', NULL, NULL, NULL, '2027-01-10 03:56:36.736+00', '2027-01-10 03:56:36.736+00');
SELECT pg_catalog.setval('public.consumer_group_number', 106, true);
SELECT pg_catalog.setval('public.queue_number', 78, true);
SELECT pg_catalog.setval('public.subscription_number', 15, true);
SELECT pg_catalog.setval('public.topic_number', 15, true);
ALTER TABLE ONLY public.account_attributes
    ADD CONSTRAINT account_attributes_pkey PRIMARY KEY (provider, account, region);
ALTER TABLE ONLY public.account_clock
    ADD CONSTRAINT account_clock_pkey PRIMARY KEY (account);
ALTER TABLE ONLY public.active_consumer_group
    ADD CONSTRAINT active_consumer_group_pkey PRIMARY KEY (queue_id, consumer_group_id);
ALTER TABLE ONLY public.applied_file
    ADD CONSTRAINT applied_file_name_key UNIQUE (name);
ALTER TABLE ONLY public.applied_file
    ADD CONSTRAINT applied_file_pkey PRIMARY KEY (id);
ALTER TABLE ONLY public.archive_usage
    ADD CONSTRAINT archive_usage_pkey PRIMARY KEY (queue_id, archive_id, entry);
ALTER TABLE ONLY public.archived_message
    ADD CONSTRAINT archived_message_pkey PRIMARY KEY (archive_id, finished_at, id, queue_id);
ALTER TABLE ONLY public.bulk_message
    ADD CONSTRAINT bulk_message_pkey PRIMARY KEY (task_id, before);
ALTER TABLE ONLY public.bulk_task
    ADD CONSTRAINT bulk_task_pkey PRIMARY KEY (id);
ALTER TABLE ONLY public.change_counter
    ADD CONSTRAINT change_counter_pkey PRIMARY KEY (id);
ALTER TABLE ONLY public.clock_lead
    ADD CONSTRAINT clock_lead_pkey PRIMARY KEY (id);
ALTER TABLE ONLY public.cluster
    ADD CONSTRAINT cluster_pkey PRIMARY KEY (id);
ALTER TABLE ONLY public.cluster_secret
    ADD CONSTRAINT cluster_secret_pkey PRIMARY KEY (name);
ALTER TABLE ONLY public.consumer_group
    ADD CONSTRAINT consumer_group_pkey PRIMARY KEY (consumer_group_id);
ALTER TABLE ONLY public.consumer_group
    ADD CONSTRAINT consumer_group_queue_id_name_key UNIQUE (queue_id, name);
ALTER TABLE ONLY public.created_function
    ADD CONSTRAINT created_function_pkey PRIMARY KEY (account, region, name);
ALTER TABLE ONLY public.dead_letter_address
    ADD CONSTRAINT dead_letter_address_pkey PRIMARY KEY (consumer_group_id, message_group, id, queue_id);
ALTER TABLE ONLY public.definition_size
    ADD CONSTRAINT definition_size_pkey PRIMARY KEY (id);
ALTER TABLE ONLY public.deleted_resource
    ADD CONSTRAINT deleted_resource_pkey PRIMARY KEY (account, kind, id);
ALTER TABLE ONLY public.delivery
    ADD CONSTRAINT delivery_pkey PRIMARY KEY (consumer_group_id, bucket, visible_at, id, queue_id) INCLUDE (receive_count);
ALTER TABLE ONLY public.discarded_consumer_group
    ADD CONSTRAINT discarded_consumer_group_pkey PRIMARY KEY (consumer_group_id);
ALTER TABLE ONLY public.event_source_mapping
    ADD CONSTRAINT event_source_mapping_account_region_queue_name_function_nam_key UNIQUE (account, region, queue_name, function_name);
ALTER TABLE ONLY public.event_source_mapping
    ADD CONSTRAINT event_source_mapping_pkey PRIMARY KEY (id);
ALTER TABLE ONLY public.fifo_deduplication
    ADD CONSTRAINT fifo_deduplication_pkey PRIMARY KEY (consumer_group_id, scope, deduplication, queue_id);
ALTER TABLE ONLY public.fifo_delivery
    ADD CONSTRAINT fifo_delivery_pkey PRIMARY KEY (consumer_group_id, message_group, sequence, queue_id);
ALTER TABLE ONLY public.fifo_message_group
    ADD CONSTRAINT fifo_message_group_pkey PRIMARY KEY (consumer_group_id, message_group, version, queue_id);
ALTER TABLE ONLY public.flyway_schema_history
    ADD CONSTRAINT flyway_schema_history_pk PRIMARY KEY (installed_rank);
ALTER TABLE ONLY public.idempotency_key
    ADD CONSTRAINT idempotency_key_pkey PRIMARY KEY (id);
ALTER TABLE ONLY public.move_task
    ADD CONSTRAINT move_task_pkey PRIMARY KEY (id);
ALTER TABLE ONLY public.moved_delivery
    ADD CONSTRAINT moved_delivery_pkey PRIMARY KEY (consumer_group_id, id, queue_id);
ALTER TABLE ONLY public.payload
    ADD CONSTRAINT payload_pkey PRIMARY KEY (queue_id, id);
ALTER TABLE ONLY public.publication
    ADD CONSTRAINT publication_pkey PRIMARY KEY (topic_id, id);
ALTER TABLE ONLY public.push
    ADD CONSTRAINT push_pkey PRIMARY KEY (topic_id, publication_id, subscription_id);
ALTER TABLE ONLY public.queue
    ADD CONSTRAINT queue_pkey PRIMARY KEY (id);
ALTER TABLE ONLY public.queue
    ADD CONSTRAINT queue_provider_account_region_name_key UNIQUE (provider, account, region, name);
ALTER TABLE ONLY public.receive_attempt
    ADD CONSTRAINT receive_attempt_pkey PRIMARY KEY (consumer_group_id, attempt_id, queue_id);
ALTER TABLE ONLY public.remote_function
    ADD CONSTRAINT remote_function_handler_id_key UNIQUE (handler_id);
ALTER TABLE ONLY public.remote_function
    ADD CONSTRAINT remote_function_pkey PRIMARY KEY (account, region, name);
ALTER TABLE ONLY public.replay_record
    ADD CONSTRAINT replay_record_pkey PRIMARY KEY (consumer_group_id, origin_id, replay_key, queue_id);
ALTER TABLE ONLY public.running_server
    ADD CONSTRAINT running_server_pkey PRIMARY KEY (id);
ALTER TABLE ONLY public.schema_compatibility
    ADD CONSTRAINT schema_compatibility_pkey PRIMARY KEY (version);
ALTER TABLE ONLY public.subscription
    ADD CONSTRAINT subscription_pkey PRIMARY KEY (id);
ALTER TABLE ONLY public.subscription
    ADD CONSTRAINT subscription_topic_id_name_key UNIQUE (topic_id, name);
ALTER TABLE ONLY public.test_account
    ADD CONSTRAINT test_account_pkey PRIMARY KEY (account);
ALTER TABLE ONLY public.topic_deduplication
    ADD CONSTRAINT topic_deduplication_pkey PRIMARY KEY (deduplication, scope, topic_id);
ALTER TABLE ONLY public.topic
    ADD CONSTRAINT topic_pkey PRIMARY KEY (id);
ALTER TABLE ONLY public.topic
    ADD CONSTRAINT topic_provider_account_region_name_key UNIQUE (provider, account, region, name);
ALTER TABLE ONLY public.topic_sequence
    ADD CONSTRAINT topic_sequence_pkey PRIMARY KEY (topic_id);
ALTER TABLE ONLY public.work_request
    ADD CONSTRAINT work_request_pkey PRIMARY KEY (id);
CREATE INDEX bulk_task_latest ON public.bulk_task USING btree (queue_id, created_at DESC);
CREATE INDEX bulk_task_running ON public.bulk_task USING btree (created_at) WHERE (status = 'RUNNING'::text);
CREATE INDEX dead_letter_address_expiry ON public.dead_letter_address USING btree (expires_at);
CREATE INDEX deleted_resource_created ON public.deleted_resource USING btree (account, kind, created_at);
CREATE INDEX deleted_resource_name ON public.deleted_resource USING btree (account, kind, name);
CREATE INDEX deleted_resource_queue ON public.deleted_resource USING btree (queue_ocid);
CREATE INDEX deleted_resource_work_request ON public.deleted_resource USING btree (work_request_id);
CREATE INDEX delivery_message_group ON public.delivery USING btree (((consumer_group_id + 0)), bucket, ((visible_at / 60000)), message_group_hash, visible_at, id) WHERE (message_group_hash IS NOT NULL);
CREATE INDEX delivery_received ON public.delivery USING btree (consumer_group_id, receive_count, visible_at) WHERE ((receive_count > 0) AND ((bucket >= 0) OR (channel IS NOT NULL)));
CREATE INDEX delivery_released ON public.delivery USING btree (((consumer_group_id + 0)), bucket, visible_at) WHERE ((receive_count > 0) AND (visible_at <= sent_at));
CREATE INDEX delivery_shared ON public.delivery USING btree (id, queue_id) WHERE (body IS NULL);
CREATE INDEX fifo_deduplication_expiry ON public.fifo_deduplication USING btree (expires_at);
CREATE INDEX fifo_message_group_empty ON public.fifo_message_group USING btree (consumer_group_id, ready_at) WHERE (ready_at >= '9000000000000000000'::bigint);
CREATE INDEX fifo_message_group_ready ON public.fifo_message_group USING btree (consumer_group_id, ready_at, first_sequence) WHERE (ready_at < '9000000000000000000'::bigint);
CREATE INDEX fifo_message_group_seen ON public.fifo_message_group USING btree (consumer_group_id, LEAST(ready_at, first_timeout_at), first_sequence) WHERE ((ready_at < '9000000000000000000'::bigint) AND (last_sequence >= first_sequence));
CREATE INDEX flyway_schema_history_s_idx ON public.flyway_schema_history USING btree (success);
CREATE INDEX idempotency_key_account ON public.idempotency_key USING btree (account);
CREATE UNIQUE INDEX move_task_active ON public.move_task USING btree (queue_id) WHERE (status = ANY (ARRAY['RUNNING'::text, 'CANCELLING'::text]));
CREATE INDEX move_task_latest ON public.move_task USING btree (queue_id, started_at DESC);
CREATE INDEX push_due ON public.push USING btree (topic_id, subscription_id, due_at, publication_id);
CREATE INDEX queue_account ON public.queue USING btree (account);
CREATE INDEX receive_attempt_expiry ON public.receive_attempt USING btree (expires_at);
CREATE INDEX replay_record_age ON public.replay_record USING btree (recorded_at);
CREATE INDEX subscription_endpoint ON public.subscription USING hash (endpoint);
CREATE INDEX subscription_expiry ON public.subscription USING btree (expires_at) WHERE (expires_at IS NOT NULL);
CREATE INDEX topic_deduplication_expiry ON public.topic_deduplication USING btree (topic_id, expires_at) WHERE (expires_at > 0);
CREATE INDEX work_request_accepted ON public.work_request USING btree (provider, accepted_at);
CREATE UNIQUE INDEX work_request_retry ON public.work_request USING btree (provider, retry_scope, retry_token);
CREATE TRIGGER consumer_group_id_is_new BEFORE INSERT OR UPDATE OF consumer_group_id ON public.consumer_group FOR EACH ROW EXECUTE FUNCTION public.reject_discarded_consumer_group_id();
CREATE TRIGGER count_deletes AFTER DELETE ON public.consumer_group REFERENCING OLD TABLE AS removed FOR EACH STATEMENT EXECUTE FUNCTION public.count_definition_size('256');
CREATE TRIGGER count_deletes AFTER DELETE ON public.event_source_mapping REFERENCING OLD TABLE AS removed FOR EACH STATEMENT EXECUTE FUNCTION public.count_definition_size('1024');
CREATE TRIGGER count_deletes AFTER DELETE ON public.queue REFERENCING OLD TABLE AS removed FOR EACH STATEMENT EXECUTE FUNCTION public.count_definition_size('768');
CREATE TRIGGER count_deletes AFTER DELETE ON public.remote_function REFERENCING OLD TABLE AS removed FOR EACH STATEMENT EXECUTE FUNCTION public.count_definition_size('512');
CREATE TRIGGER count_deletes AFTER DELETE ON public.subscription REFERENCING OLD TABLE AS removed FOR EACH STATEMENT EXECUTE FUNCTION public.count_definition_size('512');
CREATE TRIGGER count_deletes AFTER DELETE ON public.topic REFERENCING OLD TABLE AS removed FOR EACH STATEMENT EXECUTE FUNCTION public.count_definition_size('1024');
CREATE TRIGGER count_inserts AFTER INSERT ON public.consumer_group REFERENCING NEW TABLE AS added FOR EACH STATEMENT EXECUTE FUNCTION public.count_definition_size('256');
CREATE TRIGGER count_inserts AFTER INSERT ON public.event_source_mapping REFERENCING NEW TABLE AS added FOR EACH STATEMENT EXECUTE FUNCTION public.count_definition_size('1024');
CREATE TRIGGER count_inserts AFTER INSERT ON public.queue REFERENCING NEW TABLE AS added FOR EACH STATEMENT EXECUTE FUNCTION public.count_definition_size('768');
CREATE TRIGGER count_inserts AFTER INSERT ON public.remote_function REFERENCING NEW TABLE AS added FOR EACH STATEMENT EXECUTE FUNCTION public.count_definition_size('512');
CREATE TRIGGER count_inserts AFTER INSERT ON public.subscription REFERENCING NEW TABLE AS added FOR EACH STATEMENT EXECUTE FUNCTION public.count_definition_size('512');
CREATE TRIGGER count_inserts AFTER INSERT ON public.topic REFERENCING NEW TABLE AS added FOR EACH STATEMENT EXECUTE FUNCTION public.count_definition_size('1024');
CREATE TRIGGER count_updates AFTER UPDATE OF attributes, tags, filter ON public.consumer_group FOR EACH ROW EXECUTE FUNCTION public.count_definition_size();
CREATE TRIGGER count_updates AFTER UPDATE OF attributes, tags, filters ON public.event_source_mapping FOR EACH ROW EXECUTE FUNCTION public.count_definition_size();
CREATE TRIGGER count_updates AFTER UPDATE OF attributes, tags ON public.queue FOR EACH ROW EXECUTE FUNCTION public.count_definition_size();
CREATE TRIGGER count_updates AFTER UPDATE OF endpoint ON public.remote_function FOR EACH ROW EXECUTE FUNCTION public.count_definition_size();
CREATE TRIGGER count_updates AFTER UPDATE OF attributes, endpoint ON public.subscription FOR EACH ROW EXECUTE FUNCTION public.count_definition_size();
CREATE TRIGGER count_updates AFTER UPDATE OF attributes, tags ON public.topic FOR EACH ROW EXECUTE FUNCTION public.count_definition_size();
ALTER TABLE ONLY public.bulk_message
    ADD CONSTRAINT bulk_message_task_id_fkey FOREIGN KEY (task_id) REFERENCES public.bulk_task(id) ON DELETE CASCADE;
ALTER TABLE ONLY public.bulk_task
    ADD CONSTRAINT bulk_task_queue_id_fkey FOREIGN KEY (queue_id) REFERENCES public.queue(id) ON DELETE CASCADE;
ALTER TABLE ONLY public.consumer_group
    ADD CONSTRAINT consumer_group_queue_id_fkey FOREIGN KEY (queue_id) REFERENCES public.queue(id) ON DELETE CASCADE;
ALTER TABLE ONLY public.deleted_resource
    ADD CONSTRAINT deleted_resource_work_request_id_fkey FOREIGN KEY (work_request_id) REFERENCES public.work_request(id) ON DELETE CASCADE;
ALTER TABLE ONLY public.subscription
    ADD CONSTRAINT subscription_topic_id_fkey FOREIGN KEY (topic_id) REFERENCES public.topic(id) ON DELETE CASCADE;
-- Not from pg_dump: makes what ages in real time as old as it was when the server stopped.
WITH downtime AS (SELECT (extract(epoch FROM now()) * 1000)::bigint - since AS millis FROM public.clock_lead),
replays AS (UPDATE public.replay_record SET recorded_at = recorded_at + millis FROM downtime)
UPDATE public.bulk_task
SET created_at = created_at + millis * interval '1 ms', progressed_at = progressed_at + millis * interval '1 ms'
FROM downtime;
