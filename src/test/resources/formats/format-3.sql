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
    growth    bigint := 0;
BEGIN
    IF TG_OP <> 'DELETE' THEN
        growth := (SELECT coalesce(sum(row_bytes + definition_bytes(to_jsonb(added))), 0) FROM added);
    END IF;
    IF TG_OP <> 'INSERT' THEN
        growth := growth - (SELECT coalesce(sum(row_bytes + definition_bytes(to_jsonb(removed))), 0) FROM removed);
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
    consumer_group_id integer NOT NULL
)
WITH (fillfactor='70');
CREATE TABLE public.applied_file (
    id uuid NOT NULL,
    path text NOT NULL,
    content text NOT NULL,
    applied_at bigint NOT NULL
);
CREATE TABLE public.bulk_message (
    task_id text NOT NULL,
    before bigint NOT NULL,
    buckets integer[] NOT NULL,
    visible_at bigint[] NOT NULL,
    ids bigint[] NOT NULL,
    sequences bigint[] NOT NULL,
    message_groups text[] NOT NULL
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
    CONSTRAINT bulk_task_action_check CHECK ((action = ANY (ARRAY['DELETE'::text, 'RELEASE'::text, 'REDRIVE'::text]))),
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
    modified_at timestamp with time zone NOT NULL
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
    queue_id bigint NOT NULL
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
    queue_id bigint NOT NULL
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
    processing_failures integer DEFAULT 0 NOT NULL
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
	('000000000000', -1487, 1799412013970),
	('1234567890123456', -1447, 1799412014114),
	('oc1', -1680, 1799412014134);
INSERT INTO public.active_consumer_group VALUES
	(1, 1799412008281, 1),
	(2, 1799412009923, 2),
	(3, 1799412013748, 3),
	(4, 1799412013971, 4),
	(5, 1799412016945, 5),
	(6, 1799412017163, 6),
	(7, 1799412020385, 7),
	(8, 1799412020617, 8),
	(9, 1799412023581, 9),
	(11, 1799412030423, 12),
	(11, 1799412030423, 13),
	(10, 1799412030953, 10),
	(10, 1799412030953, 11),
	(10, 1799412030953, 14),
	(10, 1799412030953, 15),
	(12, 1799412034168, 16),
	(12, 1799412034168, 17),
	(14, 1799412036430, 20),
	(15, 1799412036712, 21),
	(16, 1799412036897, 22),
	(17, 1799412037718, 23),
	(18, 1799412037844, 24);
INSERT INTO public.bulk_message VALUES
	('55388644-29c0-487c-b752-e23a0d4810ed', 0, '{-1,-1,-1}', '{1799412013970,1799412013970,1799412013970}', '{929353907518312448,929353907220516864,929353906889166848}', '{0,0,0}', '{"","",""}');
INSERT INTO public.bulk_task VALUES
	('55388644-29c0-487c-b752-e23a0d4810ed', 17, 'AWS', '000000000000', 'us-east-1', 'bulk-dead', 'primary', 'REDRIVE', 1, 'RUNNING', '2027-01-08 12:40:38.713+00', '2027-01-08 12:40:39.183+00', 3, 1, 0, 0);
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
	(1, 33);
INSERT INTO public.clock_lead VALUES
	(1, 1799412039569, 0);
INSERT INTO public.cluster VALUES
	(1, 1, '\xa52ff5de910fa65cbfdd222ae7e67d59b40c7c24dbede1b5ca919ff05282493b');
INSERT INTO public.cluster_secret VALUES
	('push-key-2048', '\x308209e00201033082098a06092a864886f70d010701a082097b0482097730820973308205aa06092a864886f70d010701a082059b04820597308205933082058f060b2a864886f70d010c0a0102a08205403082053c306606092a864886f70d01050d3059303806092a864886f70d01050c302b04146e1e23b70deb4ce26e32e1f3d8cd77103824428f02022710020120300c06082a864886f70d02090500301d060960864801650304012a0410ea03ea8b2d72e71e6276ffc3a516092b048204d0e7533434cad02f3f764c2c03cec03b4165ba91a3a02dfbf678f0a03e1f9873a42f34947543fd4287ad17d63c4b708c84f1ae7aaf17b54fa200513648056348314c810439109e16237dca2370e5817c5a30adc33225e20ee5b6eb3dcb174a0562a56661718b1c3ded39095121b99a95101398e6656833668c979851710803f9c5487a753a299552482a6433061672e1919786b3d7552b8850c38963502ecd0abc44ef0fe84edcf989b9733137e793c3bfbc88ade3d26e7f74baf532a0dc754e87cf2c6a9dfd7e4144395bf6b5f55a079b7f41fd259c035396dab14066bed19b5db6018093c3d313f7a163f3ba884218a735b33655c0dffdd11296f41cffd408710a314f2b1bc9740ce0725eece116f6be38a0bfb3c2e8b9dd80fe57996bd645671c4ea66a223757922ce4dbb24ed3700c08b204a04e3fcd592c8674de88fcc19a1299d56042774c5f1f857f03d9fe8ff7aa5305c2a86653ed672fcb2a5aa0f8b8bbd64b33ab870c3c3065112a01293e3f79886098ac108a5425e1bdb6c0ae265597d4a16d9c983a5e13e352b30da98f820b682fa66a3c3ef65f3a0b0f7fabfa45e68781a0348478b4a69c678f2a4022b40fa8b20cdbd7ae5df120a8c01ca8747c8eb53a566ee46a10d4d795a09bfe2df54c5811774c615164605c84feea150273e91f18e1a7a8523d6ba8fcfab6ad74e71f0cc88b2cd1840461113d33fe7dd2cd70ad01de3e16b49691ad7f45e5f785b9278c6f75be84dde00337bea10f85fc95d1ad2548fceb652050a573678f6e2793ae88df08ec179082e92cab02a05100c65f6f7faaf58acea044c22ef88839ac6044b948ee239d277d932be659169fc9b8d64ff80be9567a6bbfddf28229b83254cb8f36a5bb4c946b1f56fc4daafdda80f98cc02d3d14547f64e6c1e727e70d478f29c3475eb96db6767daf4d52682b87e8d77fb4ab0584f6a1075daf075b8216f8d89d3bab28be0e84f9093ec42215d6b91265638dc86522af7e639e77b46e8c89dbecada34f019a60f0a98808e249beddd7200e0db95053c2fc3a26da2f5a9c74d415c967be5dcfb1c614b54a706400005797dcfa3cc41944aad3f5a79173da5873e296f3abd5d6f0eba3481e5026afc5bf0af30e866aefe4803e21b814ad1e79093718bcc0d876f4c059930f4386d1ba073502ec4c6b2f4bf41fa923339d0b566cc6de640c0fa3f68a507b53d125b07d6b46e16c1a7402556abfabfa049c8c789fd2238dae18dd7f6bd7a29b4c237b7dee4b68cf2d0a28e288e2907aaa968ffee7855c86e2dd5d1733f3f706be0224d6716efd3a043695c513b5fde760cb1f88f2f4d7452878e459eea9f70e1558ca4c68674ddfa4bed67bf040785d44a14f8df4c7676a45adfe487f9369f93f2489a707a5dc671e17c75fac02319b9e43b16b7e817edc2b88530a660f09b960110a6c6f98113c78e1b36d67885932151551781f716a368e8632aa580fda493e0337ddf6f285529d643773d79974ebd1b4b2810f4e6d5343dd513f2aa768e9c4fbd1ba3a79d59eb8b0a4c2d6e20cd6b806ca5dce84a1bd5d920aea053f5bc222f38002dd35d9dc92d8c0946e379086854d9e56d90a9b8b031a6b70a9f34668487a0d46cddacbdb80bde5eb2fee4b1d33d16622fba002c8ac2e90525bc674f5e2c6305b030db1df5294e8f7e28bcb4770f544280b7e93d21718fb073c898c0a82407cd7df55b659e7fca15a70304ec1f14e88313c301706092a864886f70d010914310a1e080070007500730068302106092a864886f70d0109153114041254696d652031373939343132303038393636308203c106092a864886f70d010706a08203b2308203ae020100308203a706092a864886f70d010701306606092a864886f70d01050d3059303806092a864886f70d01050c302b041412c3020565a9d2796baf6eb56080aaa3d21a945602022710020120300c06082a864886f70d02090500301d060960864801650304012a041019eac330afa7d9bc28bdba9b36f42e5b80820330afe4ca25d46ccde81329e0ae3f5dc1c96bb27011d6de549ee4bafb5b42cc04fafced97828c6f42a32ea768825d698c5178aadd5f7176d03c377c0c8778ffdf36ffcea5078d4ebc760b21adfaff5aec79c48d4062f17ef4dd12be1a1b3bb02db5b76c18d098cda16b821d0ca56193dbb840c87305a9a8ad8345a76428165b7c2efcca2994ce4332e77eda73176f228d49025eeca5505bda82155fac5c4a3ebc6b09a0da45ff5bd4efe7c4e8b85349feb1d60d6062b0b0d97fd67807b4c1b27c00804819a6fd350f848e5805cf7f3680676777df1d0ccd001f384872c2fb5b65f5769db67d8da17867bb82ea375bf3ea96b732a360df9b830af91f9a17f2c4ffda7afc95879b0753706abd20a670db4c096c98eb4ff4be61f190cafde1bdd6636ec1dff15a7278f1af1d5824ea2ad4d9e0ffe0fe30ede92ef4c490d98a0266905ed4581ad75df2021fe42012ff0bc0ed5c1956f48b26517e8dd155306d44114d658e67e6fd660222f93eded88a761ac4e4faa6cd8e1362cda9b09617a31e1f62a5d94f2bee43b9b4682e32df8fd4b28b860e38d1f2f45ee27611a7cdbaf351e39d22e700f362ec139de66b4db47b9dfdf3b38baa679dc635871435945596eb160adef1615e82f2583aa25344635c856cd38310d141f59e60e8abad431eb8a3e3ffd25429bbd1715b3713963ca096e1cb31814a0cc59a43ac430e1dcd18057a696e1a575c7c263ee296060764e40f5c85b51871a69934df27d7c8f9aca653dfbde089bee940034eb53714606dc60077b610de6ca419486e83edce675c911cec5b2e2af0f31d734056c0cb58f3736e7080e967aeac6fa255b4c1e3b51853b7eb21bfd3992c1ca3693f62f96f49d0814993346523f5e7710e2799a8bad76d07665dbd40eb628556e65a3475ac8fef79ed03dba3ad67dbcbcf45461d51fe3875e7e5ec02f2c935dbf6a14a1aa0c8619046f80a60c5088d931e171b55d6fff6add717598b46989767ae20ac6d599991662fef9d76c7e12ab93be02ac0a364a69a3dba852613f64a7ce89202597be6d459169e714540e212e6cfb559eacbe36119a506575c3518f37959fa1cb70696003ac22e52121a479ef24a21a53730d200b2c904f86457428cf8eb91f8db39794ebfaddd9d304d3031300d060960864801650304020105000420192e60f57d2fcb31ea9a3708a435cf42e96bd450157cc7d3fc3c5af2141a2f410414d59f88ccab5e0df5ffce43f7967997b65b6f20d502022710');
INSERT INTO public.consumer_group VALUES
	(1, 1, 'primary', NULL, true, NULL, NULL, '{}', '{}', '2027-01-08 12:40:06.114+00', '2027-01-08 12:40:06.114+00'),
	(2, 2, 'primary', NULL, true, NULL, NULL, '{}', '{}', '2027-01-08 12:40:06.114+00', '2027-01-08 12:40:06.114+00'),
	(3, 3, 'primary', NULL, true, NULL, NULL, '{}', '{}', '2027-01-08 12:40:10.114+00', '2027-01-08 12:40:10.114+00'),
	(4, 4, 'primary', NULL, true, NULL, NULL, '{}', '{}', '2027-01-08 12:40:10.114+00', '2027-01-08 12:40:10.114+00'),
	(5, 5, 'primary', NULL, true, NULL, NULL, '{}', '{}', '2027-01-08 12:40:13.97+00', '2027-01-08 12:40:13.97+00'),
	(6, 6, 'primary', NULL, true, NULL, NULL, '{}', '{}', '2027-01-08 12:40:13.97+00', '2027-01-08 12:40:13.97+00'),
	(7, 7, 'primary', NULL, true, NULL, NULL, '{}', '{}', '2027-01-08 12:40:13.97+00', '2027-01-08 12:40:13.97+00'),
	(8, 8, 'primary', NULL, true, NULL, NULL, '{}', '{}', '2027-01-08 12:40:13.97+00', '2027-01-08 12:40:13.97+00'),
	(9, 9, 'primary', NULL, true, NULL, NULL, '{}', '{}', '2027-01-08 12:40:13.97+00', '2027-01-08 12:40:13.97+00'),
	(10, 10, 'primary', NULL, true, NULL, NULL, '{"etag": "37a964bf-22ed-4753-b772-75846ab0bd2a", "createdBy": "ocid1.queueworkrequest.oc1.local.lhleg5ro4yt6kshu3ikzdxpjjvcw2loucxcaxnks7vkilc4bju5cdhq5owqo", "lifecycle": "CREATING 0", "displayName": "Primary Consumer Group", "timeCreated": "1799412014134", "timeUpdated": "1799412014134"}', '{}', '2027-01-08 12:40:14.134+00', '2027-01-08 12:40:14.134+00'),
	(11, 10, 'primary-dlq', 'primary', false, NULL, NULL, '{}', '{}', '2027-01-08 12:40:14.134+00', '2027-01-08 12:40:14.134+00'),
	(12, 11, 'primary-dlq', 'primary', false, NULL, NULL, '{}', '{}', '2027-01-08 12:40:14.134+00', '2027-01-08 12:40:14.134+00'),
	(13, 11, 'primary', NULL, true, NULL, NULL, '{}', '{}', '2027-01-08 12:40:14.134+00', '2027-01-08 12:40:14.134+00'),
	(14, 10, 'kbsq6pqote44axhxvehz3tzws6fbopbglxgwzraortadu6d4maw5rr7h2pz5-dlq', 'kbsq6pqote44axhxvehz3tzws6fbopbglxgwzraortadu6d4maw5rr7h2pz5', false, NULL, NULL, '{}', '{}', '2027-01-08 12:40:14.134+00', '2027-01-08 12:40:14.134+00'),
	(15, 10, 'kbsq6pqote44axhxvehz3tzws6fbopbglxgwzraortadu6d4maw5rr7h2pz5', NULL, true, ':kind = "order"', NULL, '{"etag": "5989fba7-c870-4ece-9b0e-c3cad20a46ab", "createdBy": "ocid1.queueworkrequest.oc1.local.rg6otjioo5yoeodfx33owbbvs5mgu3wlocmhafthdpxauevyubozf36x7hi6", "lifecycle": "CREATING 0", "displayName": "review", "timeCreated": "1799412014134", "timeUpdated": "1799412014134"}', '{}', '2027-01-08 12:40:14.134+00', '2027-01-08 12:40:14.134+00'),
	(16, 12, 'primary-dlq', 'primary', false, NULL, NULL, '{}', '{}', '2027-01-08 12:40:14.134+00', '2027-01-08 12:40:14.134+00'),
	(17, 12, 'primary', NULL, true, NULL, NULL, '{}', '{}', '2027-01-08 12:40:14.134+00', '2027-01-08 12:40:14.134+00'),
	(20, 14, 'primary', NULL, true, NULL, NULL, '{}', '{}', '2027-01-08 12:40:36.43+00', '2027-01-08 12:40:36.43+00'),
	(21, 15, 'primary', NULL, true, NULL, NULL, '{}', '{}', '2027-01-08 12:40:13.97+00', '2027-01-08 12:40:13.97+00'),
	(22, 16, 'primary', NULL, true, NULL, NULL, '{}', '{}', '2027-01-08 12:40:13.97+00', '2027-01-08 12:40:13.97+00'),
	(23, 17, 'primary', NULL, true, NULL, NULL, '{}', '{}', '2027-01-08 12:40:13.97+00', '2027-01-08 12:40:13.97+00'),
	(24, 18, 'primary', NULL, true, NULL, NULL, '{}', '{}', '2027-01-08 12:40:13.97+00', '2027-01-08 12:40:13.97+00');
INSERT INTO public.created_function VALUES
	('000000000000', 'us-east-1', 'billing', 9000);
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
	(1, 34133);
INSERT INTO public.deleted_resource VALUES
	('oc1', 'QUEUE', 'ocid1.queue.oc1.local.vfcltmcjzacygsy3s3pwmli2wtcxev4334nocxokjmw2nrkgxqcvi4oiksph', 'ocid1.queue.oc1.local.vfcltmcjzacygsy3s3pwmli2wtcxev4334nocxokjmw2nrkgxqcvi4oiksph', 'local', 'shop', '\x64656c65746564', 1799412014134, 1799412014134, 'ocid1.queueworkrequest.oc1.local.7myocgwnqdrxh57nce22xdtzuqibv3ruo7zjrwqkfhsruthrfyxnqdycdspe', '{"id":13,"key":{"provider":"OCI","account":"oc1","region":"local","name":"vfcltmcjzacygsy3s3pwmli2wtcxev4334nocxokjmw2nrkgxqcvi4oiksph"},"kind":"STANDARD","definition":{"settings":{"delay":"PT0S","visibilityTimeout":"PT30S","retention":"PT24H","receiveWait":"PT30S","maximumMessageSize":262144,"redrive":null,"deduplicationScope":"QUEUE","deduplicationWindow":"PT5M","bucketing":"CHANNEL"},"attributes":{"displayName":"deleted","lifecycle":"DELETING 0","etag":"4f6384b1-6bde-4ae4-991a-0c4b22554d69","timeCreated":"1799412014134","compartmentId":"shop","timeUpdated":"1799412014134","createdBy":"ocid1.queueworkrequest.oc1.local.lofuvjy6ocdopshvhyjzfquhvteignxgtkxnjhdclzqmntfzttilnm3c3tvl"},"tags":{"note":"a \"zero\" \u0000 é"}},"allConsumerGroups":[{"id":19,"name":"primary","primary":true,"deadLettersOf":null,"definition":{"enabled":true,"filter":null,"maxReceiveCount":null,"attributes":{},"tags":{}},"createdAt":1799412014134,"modifiedAt":1799412014134}],"createdAt":1799412014134,"modifiedAt":1799412014134,"version":1799412034669}');
INSERT INTO public.delivery VALUES
	(0, 1, 0, NULL, 0, 0, 0, 0, NULL, NULL, NULL, NULL, NULL, 0),
	(0, 2, 0, NULL, 0, 0, 0, 0, NULL, NULL, NULL, NULL, NULL, 0),
	(0, 3, 0, NULL, 0, 0, 0, 0, NULL, NULL, NULL, NULL, NULL, 0),
	(0, 4, 0, NULL, 0, 0, 0, 0, NULL, NULL, NULL, NULL, NULL, 0),
	(0, 5, 0, NULL, 0, 0, 0, 0, NULL, NULL, NULL, NULL, NULL, 0),
	(0, 6, 0, NULL, 0, 0, 0, 0, NULL, NULL, NULL, NULL, NULL, 0),
	(0, 7, 0, NULL, 0, 0, 0, 0, NULL, NULL, NULL, NULL, NULL, 0),
	(0, 8, 0, NULL, 0, 0, 0, 0, NULL, NULL, NULL, NULL, NULL, 0),
	(0, 9, 0, NULL, 0, 0, 0, 0, NULL, NULL, NULL, NULL, NULL, 0),
	(0, 10, 0, NULL, 0, 0, 0, 0, NULL, NULL, NULL, NULL, NULL, 0),
	(0, 11, 0, NULL, 0, 0, 0, 0, NULL, NULL, NULL, NULL, NULL, 0),
	(0, 12, 0, NULL, 0, 0, 0, 0, NULL, NULL, NULL, NULL, NULL, 0),
	(0, 13, 0, NULL, 0, 0, 0, 0, NULL, NULL, NULL, NULL, NULL, 0),
	(0, 14, 0, NULL, 0, 0, 0, 0, NULL, NULL, NULL, NULL, NULL, 0),
	(0, 15, 0, NULL, 0, 0, 0, 0, NULL, NULL, NULL, NULL, NULL, 0),
	(0, 16, 0, NULL, 0, 0, 0, 0, NULL, NULL, NULL, NULL, NULL, 0),
	(0, 17, 0, NULL, 0, 0, 0, 0, NULL, NULL, NULL, NULL, NULL, 0),
	(0, 18, 0, NULL, 0, 0, 0, 0, NULL, NULL, NULL, NULL, NULL, 0),
	(0, 19, 0, NULL, 0, 0, 0, 0, NULL, NULL, NULL, NULL, NULL, 0),
	(0, 20, 0, NULL, 0, 0, 0, 0, NULL, NULL, NULL, NULL, NULL, 0),
	(0, 21, 0, NULL, 0, 0, 0, 0, NULL, NULL, NULL, NULL, NULL, 0),
	(0, 22, 0, NULL, 0, 0, 0, 0, NULL, NULL, NULL, NULL, NULL, 0),
	(0, 23, 0, NULL, 0, 0, 0, 0, NULL, NULL, NULL, NULL, NULL, 0),
	(0, 24, 0, NULL, 0, 0, 0, 0, NULL, NULL, NULL, NULL, NULL, 0),
	(0, 25, 0, NULL, 0, 0, 0, 0, NULL, NULL, NULL, NULL, NULL, 0),
	(0, 26, 0, NULL, 0, 0, 0, 0, NULL, NULL, NULL, NULL, NULL, 0),
	(0, 27, 0, NULL, 0, 0, 0, 0, NULL, NULL, NULL, NULL, NULL, 0),
	(0, 28, 0, NULL, 0, 0, 0, 0, NULL, NULL, NULL, NULL, NULL, 0),
	(0, 29, 0, NULL, 0, 0, 0, 0, NULL, NULL, NULL, NULL, NULL, 0),
	(0, 30, 0, NULL, 0, 0, 0, 0, NULL, NULL, NULL, NULL, NULL, 0),
	(0, 31, 0, NULL, 0, 0, 0, 0, NULL, NULL, NULL, NULL, NULL, 0),
	(0, 32, 0, NULL, 0, 0, 0, 0, NULL, NULL, NULL, NULL, NULL, 0),
	(0, 33, 0, NULL, 0, 0, 0, 0, NULL, NULL, NULL, NULL, NULL, 0),
	(0, 34, 0, NULL, 0, 0, 0, 0, NULL, NULL, NULL, NULL, NULL, 0),
	(0, 35, 0, NULL, 0, 0, 0, 0, NULL, NULL, NULL, NULL, NULL, 0),
	(0, 36, 0, NULL, 0, 0, 0, 0, NULL, NULL, NULL, NULL, NULL, 0),
	(0, 37, 0, NULL, 0, 0, 0, 0, NULL, NULL, NULL, NULL, NULL, 0),
	(0, 38, 0, NULL, 0, 0, 0, 0, NULL, NULL, NULL, NULL, NULL, 0),
	(0, 39, 0, NULL, 0, 0, 0, 0, NULL, NULL, NULL, NULL, NULL, 0),
	(0, 40, 0, NULL, 0, 0, 0, 0, NULL, NULL, NULL, NULL, NULL, 0),
	(0, 41, 0, NULL, 0, 0, 0, 0, NULL, NULL, NULL, NULL, NULL, 0),
	(0, 42, 0, NULL, 0, 0, 0, 0, NULL, NULL, NULL, NULL, NULL, 0),
	(0, 43, 0, NULL, 0, 0, 0, 0, NULL, NULL, NULL, NULL, NULL, 0),
	(0, 44, 0, NULL, 0, 0, 0, 0, NULL, NULL, NULL, NULL, NULL, 0),
	(0, 45, 0, NULL, 0, 0, 0, 0, NULL, NULL, NULL, NULL, NULL, 0),
	(0, 46, 0, NULL, 0, 0, 0, 0, NULL, NULL, NULL, NULL, NULL, 0),
	(0, 47, 0, NULL, 0, 0, 0, 0, NULL, NULL, NULL, NULL, NULL, 0),
	(0, 48, 0, NULL, 0, 0, 0, 0, NULL, NULL, NULL, NULL, NULL, 0),
	(0, 49, 0, NULL, 0, 0, 0, 0, NULL, NULL, NULL, NULL, NULL, 0),
	(0, 50, 0, NULL, 0, 0, 0, 0, NULL, NULL, NULL, NULL, NULL, 0),
	(0, 51, 0, NULL, 0, 0, 0, 0, NULL, NULL, NULL, NULL, NULL, 0),
	(0, 52, 0, NULL, 0, 0, 0, 0, NULL, NULL, NULL, NULL, NULL, 0),
	(0, 53, 0, NULL, 0, 0, 0, 0, NULL, NULL, NULL, NULL, NULL, 0),
	(0, 54, 0, NULL, 0, 0, 0, 0, NULL, NULL, NULL, NULL, NULL, 0),
	(0, 55, 0, NULL, 0, 0, 0, 0, NULL, NULL, NULL, NULL, NULL, 0),
	(0, 56, 0, NULL, 0, 0, 0, 0, NULL, NULL, NULL, NULL, NULL, 0),
	(0, 57, 0, NULL, 0, 0, 0, 0, NULL, NULL, NULL, NULL, NULL, 0),
	(0, 58, 0, NULL, 0, 0, 0, 0, NULL, NULL, NULL, NULL, NULL, 0),
	(0, 59, 0, NULL, 0, 0, 0, 0, NULL, NULL, NULL, NULL, NULL, 0),
	(0, 60, 0, NULL, 0, 0, 0, 0, NULL, NULL, NULL, NULL, NULL, 0),
	(0, 61, 0, NULL, 0, 0, 0, 0, NULL, NULL, NULL, NULL, NULL, 0),
	(0, 62, 0, NULL, 0, 0, 0, 0, NULL, NULL, NULL, NULL, NULL, 0),
	(0, 63, 0, NULL, 0, 0, 0, 0, NULL, NULL, NULL, NULL, NULL, 0),
	(0, 64, 0, NULL, 0, 0, 0, 0, NULL, NULL, NULL, NULL, NULL, 0),
	(0, 65, 0, NULL, 0, 0, 0, 0, NULL, NULL, NULL, NULL, NULL, 0),
	(0, 66, 0, NULL, 0, 0, 0, 0, NULL, NULL, NULL, NULL, NULL, 0),
	(0, 67, 0, NULL, 0, 0, 0, 0, NULL, NULL, NULL, NULL, NULL, 0),
	(0, 68, 0, NULL, 0, 0, 0, 0, NULL, NULL, NULL, NULL, NULL, 0),
	(0, 69, 0, NULL, 0, 0, 0, 0, NULL, NULL, NULL, NULL, NULL, 0),
	(0, 70, 0, NULL, 0, 0, 0, 0, NULL, NULL, NULL, NULL, NULL, 0),
	(0, 71, 0, NULL, 0, 0, 0, 0, NULL, NULL, NULL, NULL, NULL, 0),
	(0, 72, 0, NULL, 0, 0, 0, 0, NULL, NULL, NULL, NULL, NULL, 0),
	(0, 73, 0, NULL, 0, 0, 0, 0, NULL, NULL, NULL, NULL, NULL, 0),
	(0, 74, 0, NULL, 0, 0, 0, 0, NULL, NULL, NULL, NULL, NULL, 0),
	(0, 75, 0, NULL, 0, 0, 0, 0, NULL, NULL, NULL, NULL, NULL, 0),
	(0, 76, 0, NULL, 0, 0, 0, 0, NULL, NULL, NULL, NULL, NULL, 0),
	(0, 77, 0, NULL, 0, 0, 0, 0, NULL, NULL, NULL, NULL, NULL, 0),
	(0, 78, 0, NULL, 0, 0, 0, 0, NULL, NULL, NULL, NULL, NULL, 0),
	(0, 79, 0, NULL, 0, 0, 0, 0, NULL, NULL, NULL, NULL, NULL, 0),
	(0, 80, 0, NULL, 0, 0, 0, 0, NULL, NULL, NULL, NULL, NULL, 0),
	(0, 81, 0, NULL, 0, 0, 0, 0, NULL, NULL, NULL, NULL, NULL, 0),
	(0, 82, 0, NULL, 0, 0, 0, 0, NULL, NULL, NULL, NULL, NULL, 0),
	(0, 83, 0, NULL, 0, 0, 0, 0, NULL, NULL, NULL, NULL, NULL, 0),
	(0, 84, 0, NULL, 0, 0, 0, 0, NULL, NULL, NULL, NULL, NULL, 0),
	(0, 85, 0, NULL, 0, 0, 0, 0, NULL, NULL, NULL, NULL, NULL, 0),
	(0, 86, 0, NULL, 0, 0, 0, 0, NULL, NULL, NULL, NULL, NULL, 0),
	(0, 87, 0, NULL, 0, 0, 0, 0, NULL, NULL, NULL, NULL, NULL, 0),
	(0, 88, 0, NULL, 0, 0, 0, 0, NULL, NULL, NULL, NULL, NULL, 0),
	(0, 89, 0, NULL, 0, 0, 0, 0, NULL, NULL, NULL, NULL, NULL, 0),
	(0, 90, 0, NULL, 0, 0, 0, 0, NULL, NULL, NULL, NULL, NULL, 0),
	(0, 91, 0, NULL, 0, 0, 0, 0, NULL, NULL, NULL, NULL, NULL, 0),
	(0, 92, 0, NULL, 0, 0, 0, 0, NULL, NULL, NULL, NULL, NULL, 0),
	(0, 93, 0, NULL, 0, 0, 0, 0, NULL, NULL, NULL, NULL, NULL, 0),
	(0, 94, 0, NULL, 0, 0, 0, 0, NULL, NULL, NULL, NULL, NULL, 0),
	(0, 95, 0, NULL, 0, 0, 0, 0, NULL, NULL, NULL, NULL, NULL, 0),
	(0, 96, 0, NULL, 0, 0, 0, 0, NULL, NULL, NULL, NULL, NULL, 0),
	(0, 97, 0, NULL, 0, 0, 0, 0, NULL, NULL, NULL, NULL, NULL, 0),
	(0, 98, 0, NULL, 0, 0, 0, 0, NULL, NULL, NULL, NULL, NULL, 0),
	(0, 99, 0, NULL, 0, 0, 0, 0, NULL, NULL, NULL, NULL, NULL, 0),
	(0, 100, 0, NULL, 0, 0, 0, 0, NULL, NULL, NULL, NULL, NULL, 0),
	(1799412010114, 929353801549221888, 1799412006114, NULL, 1, 8, 0, 0, 'mails-normal', NULL, '\x02000000000002000000000012444c514f726967696e4d65737361676549640000002044423634454135394143444631324142304331463032414244373831353030300000000c444c51536f7572636541726e000000356163733a6d6e733a636e2d6c6f63616c3a313233343536373839303132333435363a7175657565732f6d61696c732d6e6f726d616c', '\x64656164', NULL, 1),
	(1799412610114, 929353802467774464, 1799412010114, 1799412010114, 2, 8, 1, 0, NULL, NULL, NULL, '\x64656c65746564', NULL, 2),
	(1799412610114, 929353802945925120, 1799412010114, 1799412010114, 2, 8, 1, 0, NULL, NULL, NULL, '\x657874656e646564', NULL, 2),
	(1799412010114, 929353804455874560, 1799412010114, NULL, 2, 16, 0, 0, NULL, NULL, NULL, '\x6c6f77', NULL, 2),
	(1799412010114, 929353804707532800, 1799412010114, NULL, 2, 1, 0, 0, NULL, NULL, NULL, '\x68696768', NULL, 2),
	(1799412310114, 929353804988551168, 1799412010114, NULL, 2, 8, 0, 0, NULL, NULL, NULL, '\x64656c61796564', NULL, 2),
	(1799412013970, 929353820889157632, 1799412013970, 1799412013970, 5, -1, 2, 2, 'orders', NULL, '\x0200000015000000020001000000046b696e6400000006537472696e670000000b6e61c3af766520f09f9982000000037261770000000642696e61727900000003000102', '\x64656164', NULL, 5),
	(1799412613970, 929353825012158464, 1799412013970, 1799412013970, 6, -1, 1, 0, NULL, NULL, '\x0200000015000000020001000000046b696e6400000006537472696e670000000b6e61c3af766520f09f9982000000037261770000000642696e61727900000003000102', '\x64656c65746564', NULL, 6),
	(1799412613970, 929353826291421184, 1799412013970, 1799412013970, 6, -1, 1, 0, NULL, NULL, '\x0200000015000000020001000000046b696e6400000006537472696e670000000b6e61c3af766520f09f9982000000037261770000000642696e61727900000003000102', '\x72656c6561736564', NULL, 6),
	(1799412613970, 929353827763621888, 1799412013970, 1799412013970, 6, -1, 1, 0, NULL, NULL, '\x0200000015000000020001000000046b696e6400000006537472696e670000000b6e61c3af766520f09f9982000000037261770000000642696e61727900000003000102', '\x74696d65642d6f7574', NULL, 6),
	(1799412013970, 929353829483286528, 1799412013970, NULL, 6, 0, 0, 0, NULL, NULL, '\x0200000015000000020001000000046b696e6400000006537472696e670000000b6e61c3af766520f09f9982000000037261770000000642696e61727900000003000102', '\x6669727374', NULL, 6),
	(1799412013970, 929353830460559360, 1799412013970, NULL, 6, 0, 0, 0, NULL, NULL, '\x0200000015000000020001000000046b696e6400000006537472696e670000000b6e61c3af766520f09f9982000000037261770000000642696e61727900000003000102', '\x7365636f6e64', NULL, 6),
	(1799412013970, 929353831295225856, 1799412013970, NULL, 6, 0, 0, 0, NULL, NULL, '\x0200000015000000020001000000046b696e6400000006537472696e670000000b6e61c3af766520f09f9982000000037261770000000642696e61727900000003000102', '\x7468697264', NULL, 6),
	(1799412313970, 929353832264110080, 1799412013970, NULL, 6, 0, 0, 0, NULL, NULL, NULL, '\x64656c61796564', NULL, 6),
	(1799412014134, 929353879378726912, 1799412014134, NULL, 15, 681813480, 0, 0, NULL, 'dead', NULL, NULL, NULL, 10),
	(1799412014134, 929353879789768704, 1799412014134, NULL, 15, 293991293, 0, 0, NULL, 'deleted', NULL, NULL, NULL, 10),
	(1799412014134, 929353880066592768, 1799412014134, NULL, 15, -761352685, 0, 0, NULL, 'released', NULL, NULL, NULL, 10),
	(1799412014134, 929353880502800384, 1799412014134, NULL, 15, -1968959595, 0, 0, NULL, 'timed-out', NULL, NULL, NULL, 10),
	(1799412014134, 929353879378726912, 1799412014134, 1799412014134, 11, 681813480, 2, 2, NULL, 'dead', NULL, NULL, NULL, 10),
	(1799412614134, 929353879789768704, 1799412014134, 1799412014134, 10, 293991293, 1, 0, NULL, 'deleted', NULL, NULL, NULL, 10),
	(1799412614134, 929353880066592768, 1799412014134, 1799412014134, 10, -761352685, 1, 0, NULL, 'released', NULL, NULL, NULL, 10),
	(1799412614134, 929353880502800384, 1799412014134, 1799412014134, 10, -1968959595, 1, 0, NULL, 'timed-out', NULL, NULL, NULL, 10),
	(1799412014134, 929353884185399296, 1799412014134, NULL, 10, -1968959595, 0, 0, NULL, 'timed-out', NULL, NULL, NULL, 10),
	(1799412014134, 929353884185399296, 1799412014134, NULL, 15, -1968959595, 0, 0, NULL, 'timed-out', NULL, NULL, NULL, 10),
	(1799412014134, 929353884621606912, 1799412014134, NULL, 10, -1968959595, 0, 0, NULL, 'timed-out', NULL, NULL, NULL, 10),
	(1799412014134, 929353884621606912, 1799412014134, NULL, 15, -1968959595, 0, 0, NULL, 'timed-out', NULL, NULL, NULL, 10),
	(1799412013970, 929353903508557824, 1799412013970, 1799412013970, 21, -1, 1, 1, 'moved', NULL, NULL, '\x31', NULL, 15),
	(1799412013970, 929353903848296448, 1799412013970, 1799412013970, 21, -1, 1, 1, 'moved', NULL, NULL, '\x32', NULL, 15),
	(1799412013970, 929353906889166848, 1799412013970, 1799412013970, 23, -1, 1, 1, 'bulk', NULL, NULL, '\x30', NULL, 17),
	(1799412013970, 929353907220516864, 1799412013970, 1799412013970, 23, -1, 1, 1, 'bulk', NULL, NULL, '\x31', NULL, 17),
	(1799412013970, 929353911779725312, 1799412013970, NULL, 24, 0, 0, 0, NULL, NULL, NULL, '\x32', NULL, 18),
	(1799412013970, 929353912404676608, 1799412013970, NULL, 22, 0, 0, 0, NULL, NULL, NULL, '\x30', NULL, 16);
INSERT INTO public.discarded_consumer_group VALUES
	(19, 13, 1799412034861),
	(18, 13, 1799412034861);
INSERT INTO public.event_source_mapping VALUES
	('77956ca7-692a-4879-bd7e-63004713fb66', '000000000000', 'us-east-1', 'orders', 'billing', false, 5, 0, true, '{"{\"body\":{\"kind\":[\"order\"]}}"}', NULL, '{}', '{"team": "shop"}', false, '2027-01-08 12:40:13.97+00');
INSERT INTO public.fifo_deduplication VALUES
	(1799412313970, 929353834931687424, 929353834931687424, 8, '', 'dead', 8),
	(1799412313970, 929353838622674944, 929353838622674944, 8, '', 'deleted', 8),
	(1799412313970, 929353839440564224, 929353839440564224, 8, '', 'released', 8),
	(1799412313970, 929353841235726336, 929353841235726336, 8, '', 'timed-out', 8),
	(1799412313970, 929353842028449792, 929353842028449792, 8, '', 'first', 8),
	(1799412313970, 929353842330439680, 929353842330439680, 8, '', 'second', 8),
	(1799412313970, 929353842770841600, 929353842770841600, 8, '', 'third', 8),
	(1799415614134, 929353885930229760, 907572154228736, 13, 'dead', '28a3a5e81d1e89f0efc70b63bf717b921373fc7fac70bc1b7e4d466799c0c6b0', 11),
	(1799415614134, 929353886177693696, 907572154470400, 13, 'deleted', '1185f37d33b0f89e331f101a51bb8e51165c7efda15950b86a3ebcbb363f898e', 11),
	(1799415614134, 929353886404186112, 907572154691584, 13, 'released', 'd29eae1372c396247daf62745d10c3513eb46f9f232b4527e0f5298e5dca5cd0', 11),
	(1799415614134, 929353886760701952, 907572155039744, 13, 'timed-out', '8aa40f95b4ddf4bbccb232cf2b1f7c219c06cd324e2fe4455a481fb5f76c8e68', 11),
	(1799415614134, 929353890111950848, 907572158312448, 13, 'timed-out', 'a7937b64b8caa58f03721bb6bacf5c78cb235febe0e70b1b84cd99541461a08e', 11),
	(1799415614134, 929353890413940736, 907572158607360, 13, 'timed-out', '16367aacb67a4a017c8da8ab95682ccb390863780f7114dda0a0e0c55644c7c4', 11);
INSERT INTO public.fifo_delivery VALUES
	(1, 0, 1, 0, NULL, 0, 0, 0, '', NULL, NULL, '\x', 0),
	(2, 0, 2, 0, NULL, 0, 0, 0, '', NULL, NULL, '\x', 0),
	(3, 0, 3, 0, NULL, 0, 0, 0, '', NULL, NULL, '\x', 0),
	(4, 0, 4, 0, NULL, 0, 0, 0, '', NULL, NULL, '\x', 0),
	(5, 0, 5, 0, NULL, 0, 0, 0, '', NULL, NULL, '\x', 0),
	(6, 0, 6, 0, NULL, 0, 0, 0, '', NULL, NULL, '\x', 0),
	(7, 0, 7, 0, NULL, 0, 0, 0, '', NULL, NULL, '\x', 0),
	(8, 0, 8, 0, NULL, 0, 0, 0, '', NULL, NULL, '\x', 0),
	(9, 0, 9, 0, NULL, 0, 0, 0, '', NULL, NULL, '\x', 0),
	(10, 0, 10, 0, NULL, 0, 0, 0, '', NULL, NULL, '\x', 0),
	(11, 0, 11, 0, NULL, 0, 0, 0, '', NULL, NULL, '\x', 0),
	(12, 0, 12, 0, NULL, 0, 0, 0, '', NULL, NULL, '\x', 0),
	(13, 0, 13, 0, NULL, 0, 0, 0, '', NULL, NULL, '\x', 0),
	(14, 0, 14, 0, NULL, 0, 0, 0, '', NULL, NULL, '\x', 0),
	(15, 0, 15, 0, NULL, 0, 0, 0, '', NULL, NULL, '\x', 0),
	(16, 0, 16, 0, NULL, 0, 0, 0, '', NULL, NULL, '\x', 0),
	(17, 0, 17, 0, NULL, 0, 0, 0, '', NULL, NULL, '\x', 0),
	(18, 0, 18, 0, NULL, 0, 0, 0, '', NULL, NULL, '\x', 0),
	(19, 0, 19, 0, NULL, 0, 0, 0, '', NULL, NULL, '\x', 0),
	(20, 0, 20, 0, NULL, 0, 0, 0, '', NULL, NULL, '\x', 0),
	(21, 0, 21, 0, NULL, 0, 0, 0, '', NULL, NULL, '\x', 0),
	(22, 0, 22, 0, NULL, 0, 0, 0, '', NULL, NULL, '\x', 0),
	(23, 0, 23, 0, NULL, 0, 0, 0, '', NULL, NULL, '\x', 0),
	(24, 0, 24, 0, NULL, 0, 0, 0, '', NULL, NULL, '\x', 0),
	(25, 0, 25, 0, NULL, 0, 0, 0, '', NULL, NULL, '\x', 0),
	(26, 0, 26, 0, NULL, 0, 0, 0, '', NULL, NULL, '\x', 0),
	(27, 0, 27, 0, NULL, 0, 0, 0, '', NULL, NULL, '\x', 0),
	(28, 0, 28, 0, NULL, 0, 0, 0, '', NULL, NULL, '\x', 0),
	(29, 0, 29, 0, NULL, 0, 0, 0, '', NULL, NULL, '\x', 0),
	(30, 0, 30, 0, NULL, 0, 0, 0, '', NULL, NULL, '\x', 0),
	(31, 0, 31, 0, NULL, 0, 0, 0, '', NULL, NULL, '\x', 0),
	(32, 0, 32, 0, NULL, 0, 0, 0, '', NULL, NULL, '\x', 0),
	(33, 0, 33, 0, NULL, 0, 0, 0, '', NULL, NULL, '\x', 0),
	(34, 0, 34, 0, NULL, 0, 0, 0, '', NULL, NULL, '\x', 0),
	(35, 0, 35, 0, NULL, 0, 0, 0, '', NULL, NULL, '\x', 0),
	(36, 0, 36, 0, NULL, 0, 0, 0, '', NULL, NULL, '\x', 0),
	(37, 0, 37, 0, NULL, 0, 0, 0, '', NULL, NULL, '\x', 0),
	(38, 0, 38, 0, NULL, 0, 0, 0, '', NULL, NULL, '\x', 0),
	(39, 0, 39, 0, NULL, 0, 0, 0, '', NULL, NULL, '\x', 0),
	(40, 0, 40, 0, NULL, 0, 0, 0, '', NULL, NULL, '\x', 0),
	(41, 0, 41, 0, NULL, 0, 0, 0, '', NULL, NULL, '\x', 0),
	(42, 0, 42, 0, NULL, 0, 0, 0, '', NULL, NULL, '\x', 0),
	(43, 0, 43, 0, NULL, 0, 0, 0, '', NULL, NULL, '\x', 0),
	(44, 0, 44, 0, NULL, 0, 0, 0, '', NULL, NULL, '\x', 0),
	(45, 0, 45, 0, NULL, 0, 0, 0, '', NULL, NULL, '\x', 0),
	(46, 0, 46, 0, NULL, 0, 0, 0, '', NULL, NULL, '\x', 0),
	(47, 0, 47, 0, NULL, 0, 0, 0, '', NULL, NULL, '\x', 0),
	(48, 0, 48, 0, NULL, 0, 0, 0, '', NULL, NULL, '\x', 0),
	(49, 0, 49, 0, NULL, 0, 0, 0, '', NULL, NULL, '\x', 0),
	(50, 0, 50, 0, NULL, 0, 0, 0, '', NULL, NULL, '\x', 0),
	(51, 0, 51, 0, NULL, 0, 0, 0, '', NULL, NULL, '\x', 0),
	(52, 0, 52, 0, NULL, 0, 0, 0, '', NULL, NULL, '\x', 0),
	(53, 0, 53, 0, NULL, 0, 0, 0, '', NULL, NULL, '\x', 0),
	(54, 0, 54, 0, NULL, 0, 0, 0, '', NULL, NULL, '\x', 0),
	(55, 0, 55, 0, NULL, 0, 0, 0, '', NULL, NULL, '\x', 0),
	(56, 0, 56, 0, NULL, 0, 0, 0, '', NULL, NULL, '\x', 0),
	(57, 0, 57, 0, NULL, 0, 0, 0, '', NULL, NULL, '\x', 0),
	(58, 0, 58, 0, NULL, 0, 0, 0, '', NULL, NULL, '\x', 0),
	(59, 0, 59, 0, NULL, 0, 0, 0, '', NULL, NULL, '\x', 0),
	(60, 0, 60, 0, NULL, 0, 0, 0, '', NULL, NULL, '\x', 0),
	(61, 0, 61, 0, NULL, 0, 0, 0, '', NULL, NULL, '\x', 0),
	(62, 0, 62, 0, NULL, 0, 0, 0, '', NULL, NULL, '\x', 0),
	(63, 0, 63, 0, NULL, 0, 0, 0, '', NULL, NULL, '\x', 0),
	(64, 0, 64, 0, NULL, 0, 0, 0, '', NULL, NULL, '\x', 0),
	(65, 0, 65, 0, NULL, 0, 0, 0, '', NULL, NULL, '\x', 0),
	(66, 0, 66, 0, NULL, 0, 0, 0, '', NULL, NULL, '\x', 0),
	(67, 0, 67, 0, NULL, 0, 0, 0, '', NULL, NULL, '\x', 0),
	(68, 0, 68, 0, NULL, 0, 0, 0, '', NULL, NULL, '\x', 0),
	(69, 0, 69, 0, NULL, 0, 0, 0, '', NULL, NULL, '\x', 0),
	(70, 0, 70, 0, NULL, 0, 0, 0, '', NULL, NULL, '\x', 0),
	(71, 0, 71, 0, NULL, 0, 0, 0, '', NULL, NULL, '\x', 0),
	(72, 0, 72, 0, NULL, 0, 0, 0, '', NULL, NULL, '\x', 0),
	(73, 0, 73, 0, NULL, 0, 0, 0, '', NULL, NULL, '\x', 0),
	(74, 0, 74, 0, NULL, 0, 0, 0, '', NULL, NULL, '\x', 0),
	(75, 0, 75, 0, NULL, 0, 0, 0, '', NULL, NULL, '\x', 0),
	(76, 0, 76, 0, NULL, 0, 0, 0, '', NULL, NULL, '\x', 0),
	(77, 0, 77, 0, NULL, 0, 0, 0, '', NULL, NULL, '\x', 0),
	(78, 0, 78, 0, NULL, 0, 0, 0, '', NULL, NULL, '\x', 0),
	(79, 0, 79, 0, NULL, 0, 0, 0, '', NULL, NULL, '\x', 0),
	(80, 0, 80, 0, NULL, 0, 0, 0, '', NULL, NULL, '\x', 0),
	(81, 0, 81, 0, NULL, 0, 0, 0, '', NULL, NULL, '\x', 0),
	(82, 0, 82, 0, NULL, 0, 0, 0, '', NULL, NULL, '\x', 0),
	(83, 0, 83, 0, NULL, 0, 0, 0, '', NULL, NULL, '\x', 0),
	(84, 0, 84, 0, NULL, 0, 0, 0, '', NULL, NULL, '\x', 0),
	(85, 0, 85, 0, NULL, 0, 0, 0, '', NULL, NULL, '\x', 0),
	(86, 0, 86, 0, NULL, 0, 0, 0, '', NULL, NULL, '\x', 0),
	(87, 0, 87, 0, NULL, 0, 0, 0, '', NULL, NULL, '\x', 0),
	(88, 0, 88, 0, NULL, 0, 0, 0, '', NULL, NULL, '\x', 0),
	(89, 0, 89, 0, NULL, 0, 0, 0, '', NULL, NULL, '\x', 0),
	(90, 0, 90, 0, NULL, 0, 0, 0, '', NULL, NULL, '\x', 0),
	(91, 0, 91, 0, NULL, 0, 0, 0, '', NULL, NULL, '\x', 0),
	(92, 0, 92, 0, NULL, 0, 0, 0, '', NULL, NULL, '\x', 0),
	(93, 0, 93, 0, NULL, 0, 0, 0, '', NULL, NULL, '\x', 0),
	(94, 0, 94, 0, NULL, 0, 0, 0, '', NULL, NULL, '\x', 0),
	(95, 0, 95, 0, NULL, 0, 0, 0, '', NULL, NULL, '\x', 0),
	(96, 0, 96, 0, NULL, 0, 0, 0, '', NULL, NULL, '\x', 0),
	(97, 0, 97, 0, NULL, 0, 0, 0, '', NULL, NULL, '\x', 0),
	(98, 0, 98, 0, NULL, 0, 0, 0, '', NULL, NULL, '\x', 0),
	(99, 0, 99, 0, NULL, 0, 0, 0, '', NULL, NULL, '\x', 0),
	(100, 0, 100, 0, NULL, 0, 0, 0, '', NULL, NULL, '\x', 0),
	(929353813393936384, 1799412014114, 929353813393936384, 1799412010114, NULL, 3, 0, 0, 'dead', 'mails-fifo', '\x0200000000000300000000000c444c51536f7572636541726e000000336163733a6d6e733a636e2d6c6f63616c3a313233343536373839303132333435363a7175657565732f6d61696c732d6669666f0000000e4d65737361676547726f75704964000000046465616400000012444c514f726967696e4d6573736167654964000000203545413445413544464243334632353644423433453235363532343135303030', '\x64656164', 3),
	(929353814694170624, 1799412614114, 929353814694170624, 1799412014114, 1799412014114, 4, 1, 0, 'deleted', NULL, '\x0200000000000100000000000e4d65737361676547726f757049640000000764656c65746564', '\x64656c65746564', 4),
	(929353815855992832, 1799412614114, 929353815855992832, 1799412014114, 1799412014114, 4, 1, 0, 'extended', NULL, '\x0200000000000100000000000e4d65737361676547726f7570496400000008657874656e646564', '\x657874656e646564', 4),
	(929353816757768192, 1799412014114, 929353816757768192, 1799412014114, NULL, 4, 0, 0, 'low', NULL, '\x0200000000000100000000000e4d65737361676547726f75704964000000036c6f77', '\x6c6f77', 4),
	(929353817214947328, 1799412014114, 929353817214947328, 1799412014114, NULL, 4, 0, 0, 'high', NULL, '\x0200000000000100000000000e4d65737361676547726f757049640000000468696768', '\x68696768', 4),
	(929353817701486592, 1799412014114, 929353817701486592, 1799412014114, NULL, 4, 0, 0, 'delayed', NULL, '\x0200000000000100000000000e4d65737361676547726f757049640000000764656c61796564', '\x64656c61796564', 4),
	(929353834931687424, 1799412013970, 929353834931687424, 1799412013970, 1799412013970, 7, 2, 2, 'dead', 'orders.fifo', '\x0200000015000100020001000000164d65737361676544656475706c69636174696f6e49640000000464656164000000046b696e6400000006537472696e670000000b6e61c3af766520f09f9982000000037261770000000642696e61727900000003000102', '\x64656164', 7),
	(929353838622674944, 1799412613970, 929353838622674944, 1799412013970, 1799412013970, 8, 1, 0, 'deleted', NULL, '\x0200000015000100020001000000164d65737361676544656475706c69636174696f6e49640000000764656c65746564000000046b696e6400000006537472696e670000000b6e61c3af766520f09f9982000000037261770000000642696e61727900000003000102', '\x64656c65746564', 8),
	(929353839440564224, 1799412613970, 929353839440564224, 1799412013970, 1799412013970, 8, 1, 0, 'released', NULL, '\x0200000015000100020001000000164d65737361676544656475706c69636174696f6e49640000000872656c6561736564000000046b696e6400000006537472696e670000000b6e61c3af766520f09f9982000000037261770000000642696e61727900000003000102', '\x72656c6561736564', 8),
	(929353841235726336, 1799412613970, 929353841235726336, 1799412013970, 1799412013970, 8, 1, 0, 'timed-out', NULL, '\x0200000015000100020001000000164d65737361676544656475706c69636174696f6e49640000000974696d65642d6f7574000000046b696e6400000006537472696e670000000b6e61c3af766520f09f9982000000037261770000000642696e61727900000003000102', '\x74696d65642d6f7574', 8),
	(929353842028449792, 1799412013970, 929353842028449792, 1799412013970, NULL, 8, 0, 0, 'timed-out', NULL, '\x0200000015000100020001000000164d65737361676544656475706c69636174696f6e4964000000056669727374000000046b696e6400000006537472696e670000000b6e61c3af766520f09f9982000000037261770000000642696e61727900000003000102', '\x6669727374', 8),
	(929353842330439680, 1799412013970, 929353842330439680, 1799412013970, NULL, 8, 0, 0, 'timed-out', NULL, '\x0200000015000100020001000000164d65737361676544656475706c69636174696f6e4964000000067365636f6e64000000046b696e6400000006537472696e670000000b6e61c3af766520f09f9982000000037261770000000642696e61727900000003000102', '\x7365636f6e64', 8),
	(929353842770841600, 1799412013970, 929353842770841600, 1799412013970, NULL, 8, 0, 0, 'timed-out', NULL, '\x0200000015000100020001000000164d65737361676544656475706c69636174696f6e4964000000057468697264000000046b696e6400000006537472696e670000000b6e61c3af766520f09f9982000000037261770000000642696e61727900000003000102', '\x7468697264', 8),
	(907572154228736, 1799412014134, 929353885930229760, 1799412014134, 1799412014134, 12, 2, 2, 'dead', NULL, '\x02000000090000000100000000046b696e6400000000000000056f72646572', '\x64656164', 11),
	(907572158312448, 1799412014134, 929353890111950848, 1799412014134, NULL, 13, 0, 0, 'timed-out', NULL, '\x02000000090000000100000000046b696e6400000000000000056f72646572', '\x6669727374', 11),
	(907572158607360, 1799412014134, 929353890413940736, 1799412014134, NULL, 13, 0, 0, 'timed-out', NULL, '\x02000000090000000100000000046b696e6400000000000000056f72646572', '\x7365636f6e64', 11),
	(907572154470400, 1799412614134, 929353886177693696, 1799412014134, 1799412014134, 13, 1, 0, 'deleted', NULL, '\x02000000090000000100000000046b696e6400000000000000056f72646572', '\x64656c65746564', 11),
	(907572154691584, 1799412614134, 929353886404186112, 1799412014134, 1799412014134, 13, 1, 0, 'released', NULL, '\x02000000090000000100000000046b696e6400000000000000056f72646572', '\x72656c6561736564', 11),
	(907572155039744, 1799412614134, 929353886760701952, 1799412014134, 1799412014134, 13, 1, 0, 'timed-out', NULL, '\x02000000090000000100000000046b696e6400000000000000056f72646572', '\x74696d65642d6f7574', 11);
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
	(929353813393936384, 1799412014114, 929353813393936384, 0, NULL, 3, 'dead', 3),
	(929353807261863941, 9000001799412014114, 929353807261863936, 929353807261863936, NULL, 4, 'dead', 4),
	(929353814694170625, 1799412614114, 929353814694170624, 929353814694170624, NULL, 4, 'deleted', 4),
	(929353815855992833, 1799412614114, 929353815855992832, 929353815855992832, NULL, 4, 'extended', 4),
	(929353816757768192, 1799412014114, 929353816757768192, 0, NULL, 4, 'low', 4),
	(929353817214947328, 1799412014114, 929353817214947328, 0, NULL, 4, 'high', 4),
	(929353817701486592, 1799412014114, 929353817701486592, 0, NULL, 4, 'delayed', 4),
	(929353834931687424, 1799412013970, 929353834931687424, 0, NULL, 7, 'dead', 7),
	(929353834931687430, 9000001799412013970, 929353834931687424, 929353834931687424, NULL, 8, 'dead', 8),
	(929353838622674945, 1799412613970, 929353838622674944, 929353838622674944, NULL, 8, 'deleted', 8),
	(929353839440564225, 1799412613970, 929353839440564224, 929353839440564224, NULL, 8, 'released', 8),
	(907572154228741, 9000001799412014134, 907572154228736, 907572154228736, NULL, 13, 'dead', 11),
	(907572154470401, 1799412614134, 907572154470400, 907572154470400, 1799412614134, 13, 'deleted', 11),
	(907572154691585, 1799412614134, 907572154691584, 907572154691584, 1799412614134, 13, 'released', 11),
	(907572155039745, 1799412614134, 907572155039744, 907572155039744, 1799412614134, 13, 'timed-out', 11),
	(929353841235726337, 1799412613970, 929353841235726336, 929353841235726336, NULL, 8, 'timed-out', 8),
	(907572154228736, 1799412014134, 907572154228736, 0, NULL, 12, 'dead', 11);
INSERT INTO public.flyway_schema_history VALUES
	(1, '1', 'baseline', 'SQL', 'V1__baseline.sql', -1025096063, 'postgres', '2027-01-08 12:38:55.195551', 1123, true),
	(2, '2', 'unify formats', 'SQL', 'V2__unify_formats.sql', -1612801117, 'postgres', '2027-01-08 12:38:55.195551', 192, true),
	(3, '3', 'applied file', 'SQL', 'V3__applied_file.sql', -809577400, 'postgres', '2027-01-08 12:38:55.195551', 69, true),
	(4, '4', 'definition limit', 'SQL', 'V4__definition_limit.sql', 1053475004, 'postgres', '2027-01-08 12:38:55.195551', 182, true),
	(5, NULL, 'distribute', 'SQL', 'R__distribute.sql', -1828202478, 'postgres', '2027-01-08 12:38:55.195551', 26, true);
INSERT INTO public.move_task VALUES
	('e9ceafa2-0bbb-4c23-90f2-edb8010b99d3', 15, 'AWS', '000000000000', 'us-east-1', 'moved-dead', NULL, 1, 'RUNNING', NULL, '2027-01-08 12:40:13.97+00', 1, 3, '', 1799412013970, 929353903508557823);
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
	(929353820889157632, 1799412013970, 6, -1, 6),
	(929353879378726912, 1799412014134, 10, 681813480, 10);
INSERT INTO public.payload VALUES
	(10, 929353879378726912, '\x02000000090000000100000000046b696e6400000000000000056f72646572', '\x64656164'),
	(10, 929353879789768704, '\x02000000090000000100000000046b696e6400000000000000056f72646572', '\x64656c65746564'),
	(10, 929353880066592768, '\x02000000090000000100000000046b696e6400000000000000056f72646572', '\x72656c6561736564'),
	(10, 929353880502800384, '\x02000000090000000100000000046b696e6400000000000000056f72646572', '\x74696d65642d6f7574'),
	(10, 929353884185399296, '\x02000000090000000100000000046b696e6400000000000000056f72646572', '\x6669727374'),
	(10, 929353884621606912, '\x02000000090000000100000000046b696e6400000000000000056f72646572', '\x7365636f6e64');
INSERT INTO public.publication VALUES
	(1, 929353860152037376, 1799412013970, 1799498413970, NULL, 'http://server.invalid', NULL, '\x70656e64696e6720534e532070757368', false),
	(3, 929353896680230912, 1799412014114, 1799498414114, 'urgent', 'http://server.invalid', NULL, '\x70656e64696e67204d4e532070757368', false);
INSERT INTO public.push VALUES
	(1, 929353860152037376, 2, 1799412033970, 1, 0),
	(3, 929353896680230912, 3, 1799412030114, 1, 0);
INSERT INTO public.queue VALUES
	(1, 'ALIBABA', '1234567890123456', 'cn-local', 'failed-normal', 'STANDARD', 0, 30000, 345600000, 0, 65536, NULL, NULL, 'QUEUE', 300000, 'PRIORITY', '{"LoggingEnabled": "False"}', '{}', '2027-01-08 12:40:06.114+00', '2027-01-08 12:40:06.114+00', 1799412008281),
	(2, 'ALIBABA', '1234567890123456', 'cn-local', 'mails-normal', 'STANDARD', 0, 600000, 345600000, 0, 65536, 'failed-normal', 2, 'QUEUE', 300000, 'PRIORITY', '{"LoggingEnabled": "False"}', '{"team": "shop"}', '2027-01-08 12:40:06.114+00', '2027-01-08 12:40:06.114+00', 1799412009923),
	(3, 'ALIBABA', '1234567890123456', 'cn-local', 'failed-fifo', 'FIFO', 0, 30000, 345600000, 0, 65536, NULL, NULL, 'QUEUE', 300000, 'PRIORITY', '{"LoggingEnabled": "False"}', '{}', '2027-01-08 12:40:10.114+00', '2027-01-08 12:40:10.114+00', 1799412013748),
	(4, 'ALIBABA', '1234567890123456', 'cn-local', 'mails-fifo', 'FIFO', 0, 600000, 345600000, 0, 65536, 'failed-fifo', 2, 'QUEUE', 300000, 'PRIORITY', '{"LoggingEnabled": "False"}', '{"team": "shop"}', '2027-01-08 12:40:10.114+00', '2027-01-08 12:40:10.114+00', 1799412013971),
	(5, 'AWS', '000000000000', 'us-east-1', 'dead', 'STANDARD', 0, 30000, 345600000, 0, 1048576, NULL, NULL, 'QUEUE', 300000, 'RECEIVE_STATE', '{"SqsManagedSseEnabled": "true"}', '{}', '2027-01-08 12:40:13.97+00', '2027-01-08 12:40:13.97+00', 1799412016945),
	(6, 'AWS', '000000000000', 'us-east-1', 'orders', 'STANDARD', 0, 600000, 86400000, 0, 1048576, 'dead', 2, 'QUEUE', 300000, 'RECEIVE_STATE', '{"Policy": "{\"Version\": \"2012-10-17\", \"Statement\": [{\"Effect\": \"Allow\", \"Principal\": \"*\", \"Action\": \"sqs:SendMessage\", \"Resource\": \"arn:aws:sqs:us-east-1:000000000000:orders\"}]}", "SqsManagedSseEnabled": "true"}', '{"team": "Zürich"}', '2027-01-08 12:40:13.97+00', '2027-01-08 12:40:13.97+00', 1799412017163),
	(7, 'AWS', '000000000000', 'us-east-1', 'dead.fifo', 'FIFO', 0, 30000, 345600000, 0, 1048576, NULL, NULL, 'QUEUE', 300000, 'RECEIVE_STATE', '{"DeduplicationScope": "queue", "FifoThroughputLimit": "perQueue", "SqsManagedSseEnabled": "true", "ContentBasedDeduplication": "false"}', '{}', '2027-01-08 12:40:13.97+00', '2027-01-08 12:40:13.97+00', 1799412020385),
	(8, 'AWS', '000000000000', 'us-east-1', 'orders.fifo', 'FIFO', 0, 600000, 86400000, 0, 1048576, 'dead.fifo', 2, 'QUEUE', 300000, 'RECEIVE_STATE', '{"Policy": "{\"Version\": \"2012-10-17\", \"Statement\": [{\"Effect\": \"Allow\", \"Principal\": \"*\", \"Action\": \"sqs:SendMessage\", \"Resource\": \"arn:aws:sqs:us-east-1:000000000000:orders.fifo\"}]}", "DeduplicationScope": "queue", "FifoThroughputLimit": "perQueue", "SqsManagedSseEnabled": "true", "ContentBasedDeduplication": "false"}', '{"team": "Zürich"}', '2027-01-08 12:40:13.97+00', '2027-01-08 12:40:13.97+00', 1799412020617),
	(9, 'AWS', '000000000000', 'us-east-1', 'subscriber', 'STANDARD', 0, 30000, 345600000, 0, 1048576, NULL, NULL, 'QUEUE', 300000, 'RECEIVE_STATE', '{"SqsManagedSseEnabled": "true"}', '{}', '2027-01-08 12:40:13.97+00', '2027-01-08 12:40:13.97+00', 1799412023581),
	(11, 'OCI', 'oc1', 'local', 'h5cb3qsc7g5jffliipythd3llxrg3lvvxnyf2e22gdb3n3m33jxtaw7mtfkx', 'FIFO', 0, 600000, 86400000, 30000, 262144, NULL, 2, 'MESSAGE_GROUP', 3600000, 'CHANNEL', '{"etag": "5c2ed44a-4441-4fb1-bad2-d7a6f7dc4709", "createdBy": "ocid1.queueworkrequest.oc1.local.py6cdmb77f6ybihkybiqz3o6o4gg53m4pwqbgyocjybx4vxzumpvq5tim7ly", "lifecycle": "CREATING 0", "displayName": "ordered", "timeCreated": "1799412014134", "timeUpdated": "1799412014134", "compartmentId": "shop", "isContentBasedDedupEnabled": "true"}', '{"team": "shop"}', '2027-01-08 12:40:14.134+00', '2027-01-08 12:40:14.134+00', 1799412030423),
	(10, 'OCI', 'oc1', 'local', 'kbsq6pqote44axhxvehz3tzws6fboppntnzvc726k2l3xbk5cy64lnrmubr4', 'STANDARD', 0, 600000, 86400000, 30000, 262144, NULL, 2, 'QUEUE', 300000, 'CHANNEL', '{"etag": "c697d2ed-11af-461e-865d-42aa2cc2087d", "createdBy": "ocid1.queueworkrequest.oc1.local.lhleg5ro4yt6kshu3ikzdxpjjvcw2loucxcaxnks7vkilc4bju5cdhq5owqo", "lifecycle": "CREATING 0", "displayName": "jobs", "timeCreated": "1799412014134", "timeUpdated": "1799412014134", "capabilities": "CONSUMER_GROUPS", "compartmentId": "shop"}', '{"team": "shop"}', '2027-01-08 12:40:14.134+00', '2027-01-08 12:40:14.134+00', 1799412030953),
	(12, 'OCI', 'oc1', 'local', 'xifopsknaxuwbpomzn75cadhkcl6bjglxsznoey7xkl6a5oy6x7ykigzijlj', 'STANDARD', 0, 30000, 86400000, 30000, 262144, NULL, NULL, 'QUEUE', 300000, 'CHANNEL', '{"etag": "3f69700a-3b8e-4d74-89ba-2c85f718dcda", "createdBy": "ocid1.queueworkrequest.oc1.local.oaylnsyj32qihhzauhqee4bxeqmacgy4yo2spbzjudby4snizvhzzqkrgulk", "lifecycle": "CREATING 0", "displayName": "tagged", "timeCreated": "1799412014134", "timeUpdated": "1799412014134", "compartmentId": "shop"}', '{}', '2027-01-08 12:40:14.134+00', '2027-01-08 12:40:14.134+00', 1799412034168),
	(14, 'AWS', '111122223333', 'us-east-1', 'Invoices', 'STANDARD', 7000, 30000, 345600000, 0, 1048576, NULL, NULL, 'QUEUE', 300000, 'RECEIVE_STATE', '{"SqsManagedSseEnabled": "true"}', '{}', '2027-01-08 12:40:36.43+00', '2027-01-08 12:40:36.43+00', 1799412036430),
	(15, 'AWS', '000000000000', 'us-east-1', 'moved-dead', 'STANDARD', 0, 30000, 345600000, 0, 1048576, NULL, NULL, 'QUEUE', 300000, 'RECEIVE_STATE', '{"SqsManagedSseEnabled": "true"}', '{}', '2027-01-08 12:40:13.97+00', '2027-01-08 12:40:13.97+00', 1799412036712),
	(16, 'AWS', '000000000000', 'us-east-1', 'moved', 'STANDARD', 0, 0, 345600000, 0, 1048576, 'moved-dead', 1, 'QUEUE', 300000, 'RECEIVE_STATE', '{"SqsManagedSseEnabled": "true"}', '{}', '2027-01-08 12:40:13.97+00', '2027-01-08 12:40:13.97+00', 1799412036897),
	(17, 'AWS', '000000000000', 'us-east-1', 'bulk-dead', 'STANDARD', 0, 30000, 345600000, 0, 1048576, NULL, NULL, 'QUEUE', 300000, 'RECEIVE_STATE', '{"SqsManagedSseEnabled": "true"}', '{}', '2027-01-08 12:40:13.97+00', '2027-01-08 12:40:13.97+00', 1799412037718),
	(18, 'AWS', '000000000000', 'us-east-1', 'bulk', 'STANDARD', 0, 0, 345600000, 0, 1048576, 'bulk-dead', 1, 'QUEUE', 300000, 'RECEIVE_STATE', '{"SqsManagedSseEnabled": "true"}', '{}', '2027-01-08 12:40:13.97+00', '2027-01-08 12:40:13.97+00', 1799412037844);
INSERT INTO public.remote_function VALUES
	('000000000000', 'us-east-1', 'billing', 'http://endpoint.invalid/billing', NULL, 8000, false, false, NULL, NULL, NULL);
INSERT INTO public.schema_compatibility VALUES
	('1', '1'),
	('3', '2');
INSERT INTO public.subscription VALUES
	(1, 1, '433ad52f-071c-4955-bc2e-17da0044c226', 'arn:aws:sqs:us-east-1:000000000000:subscriber', 'subscriber', 'sqs', 'NONE', NULL, '2027-01-08 12:40:13.97+00', '2027-01-08 12:40:13.97+00', NULL, '{"Owner": "000000000000", "Status": "CONFIRMED", "Protocol": "sqs", "FilterPolicy": "{\"kind\":[\"order\"]}", "FilterPolicyScope": "MessageBody", "RawMessageDelivery": "true", "SubscriptionPrincipal": "arn:aws:iam::000000000000:user/polyqueue", "AuthenticateOnUnsubscribe": "true", "ConfirmationWasAuthenticated": "true"}', '000000000000', 'us-east-1', NULL, NULL, NULL, 2),
	(2, 1, '786446aa-9134-408b-8257-6f062280f2e2', 'http://endpoint.invalid/sns', NULL, 'http', 'NONE', NULL, '2027-01-08 12:40:13.97+00', '2027-01-08 12:40:13.97+00', 'dead', '{"Owner": "000000000000", "Token": "7fa29c89805abf4882b3d91079fd6574fec0c22a0d8e510f80000bc2835f095861726e3a6177733a736e733a75732d656173742d313a3030303030303030303030303a6576656e7473", "Status": "CONFIRMED", "Protocol": "http", "RedrivePolicy": "{\"deadLetterTargetArn\": \"arn:aws:sqs:us-east-1:000000000000:dead\"}", "SubscriptionPrincipal": "arn:aws:iam::000000000000:user/polyqueue", "AuthenticateOnUnsubscribe": "false", "ConfirmationWasAuthenticated": "false"}', NULL, NULL, '000000000000', 'us-east-1', NULL, 6),
	(3, 3, 'web', 'http://endpoint.invalid/mns', NULL, 'SIMPLIFIED', 'BACKOFF', 'urgent', '2027-01-08 12:40:14.114+00', '2027-01-08 12:40:14.114+00', NULL, '{}', NULL, NULL, NULL, NULL, NULL, 1);
INSERT INTO public.test_account VALUES
	('default', '["{\"lambda\": {\"functions\": [{\"name\": \"billing\", \"endpoint\": \"http://endpoint.invalid/billing\", \"Timeout\": 8}]}}"]', '[]', false, 1799412028105),
	('111122223333', '["{\"sns\":{\"topics\":[]},\"lambda\":{\"functions\":[]},\"sqs\":{\"queues\":[{\"name\":\"Invoices\",\"DelaySeconds\":7,\"tags\":{}}],\"externalQueues\":[]}}"]', '[{"kind":"QUEUE","stack":"","logicalId":"Invoices","name":"Invoices","environment":{},"unresolved":{},"timeoutSeconds":0}]', false, 1799412036488);
INSERT INTO public.topic VALUES
	(1, 'AWS', '000000000000', 'us-east-1', 'events', 262144, 86400000, '{"DisplayName": "Shop"}', '2027-01-08 12:40:13.97+00', '2027-01-08 12:40:13.97+00', '{"team": "shop"}', NULL, 6),
	(2, 'AWS', '000000000000', 'us-east-1', 'events.fifo', 262144, 86400000, '{"FifoTopic": "true"}', '2027-01-08 12:40:13.97+00', '2027-01-08 12:40:13.97+00', '{}', 'TOPIC', 0),
	(3, 'ALIBABA', '1234567890123456', 'cn-local', 'news', 32768, 86400000, '{"LoggingEnabled": "False"}', '2027-01-08 12:40:14.114+00', '2027-01-08 12:40:14.114+00', '{}', NULL, 1);
INSERT INTO public.topic_deduplication VALUES
	(2, 1799412313970, 929353861573906432, 929353861590683648, '', 'a');
INSERT INTO public.topic_sequence VALUES
	(2, 929353861590683648);
INSERT INTO public.work_request VALUES
	('ocid1.queueworkrequest.oc1.local.lhleg5ro4yt6kshu3ikzdxpjjvcw2loucxcaxnks7vkilc4bju5cdhq5owqo', 'OCI', 'oc1', 'CREATE_QUEUE', 'shop', '{"resource": "ocid1.queue.oc1.local.kbsq6pqote44axhxvehz3tzws6fboppntnzvc726k2l3xbk5cy64lnrmubr4", "queueName": "jobs"}', 'CREATE_QUEUE ', 'jobs', '021ac2f6af562e3bae058e6548aca59779945e9eee611e6b4bd79de027361ab3', '2027-01-08 12:40:14.134+00', '2027-01-08 12:40:14.134+00'),
	('ocid1.queueworkrequest.oc1.local.py6cdmb77f6ybihkybiqz3o6o4gg53m4pwqbgyocjybx4vxzumpvq5tim7ly', 'OCI', 'oc1', 'CREATE_QUEUE', 'shop', '{"resource": "ocid1.queue.oc1.local.h5cb3qsc7g5jffliipythd3llxrg3lvvxnyf2e22gdb3n3m33jxtaw7mtfkx", "queueName": "ordered"}', 'CREATE_QUEUE ', 'ordered', '2f3bcb550e56c7fc6bc726f890ca0df2080ee7d778d792d288002e90cf61ddb4', '2027-01-08 12:40:14.134+00', '2027-01-08 12:40:14.134+00'),
	('ocid1.queueworkrequest.oc1.local.rg6otjioo5yoeodfx33owbbvs5mgu3wlocmhafthdpxauevyubozf36x7hi6', 'OCI', 'oc1', 'CREATE_CONSUMER_GROUP', 'shop', '{"resource": "ocid1.queueconsumergroup.oc1.local.kbsq6pqote44axhxvehz3tzws6fbopbglxgwzraortadu6d4maw5rr7h2pz5", "queueName": "jobs"}', NULL, NULL, NULL, '2027-01-08 12:40:14.134+00', '2027-01-08 12:40:14.134+00'),
	('ocid1.queueworkrequest.oc1.local.oaylnsyj32qihhzauhqee4bxeqmacgy4yo2spbzjudby4snizvhzzqkrgulk', 'OCI', 'oc1', 'CREATE_QUEUE', 'shop', '{"resource": "ocid1.queue.oc1.local.xifopsknaxuwbpomzn75cadhkcl6bjglxsznoey7xkl6a5oy6x7ykigzijlj", "queueName": "tagged"}', 'CREATE_QUEUE ', 'tagged', '0dc20f8392ddaab3ce0b56abd84db73b69a6aa8449c437d43aff829d33ffaeb7', '2027-01-08 12:40:14.134+00', '2027-01-08 12:40:14.134+00'),
	('ocid1.queueworkrequest.oc1.local.7myocgwnqdrxh57nce22xdtzuqibv3ruo7zjrwqkfhsruthrfyxnqdycdspe', 'OCI', 'oc1', 'DELETE_QUEUE', 'shop', '{"resource": "ocid1.queue.oc1.local.vfcltmcjzacygsy3s3pwmli2wtcxev4334nocxokjmw2nrkgxqcvi4oiksph", "queueName": "deleted"}', NULL, NULL, NULL, '2027-01-08 12:40:14.134+00', '2027-01-08 12:40:14.134+00'),
	('ocid1.queueworkrequest.oc1.local.lofuvjy6ocdopshvhyjzfquhvteignxgtkxnjhdclzqmntfzttilnm3c3tvl', 'OCI', 'oc1', 'CREATE_QUEUE', 'shop', '{"resource": "ocid1.queue.oc1.local.vfcltmcjzacygsy3s3pwmli2wtcxev4334nocxokjmw2nrkgxqcvi4oiksph", "queueName": "deleted"}', 'CREATE_QUEUE ', 'deleted', '', '2027-01-08 12:40:14.134+00', '2027-01-08 12:40:14.134+00');
SELECT pg_catalog.setval('public.consumer_group_number', 24, true);
SELECT pg_catalog.setval('public.queue_number', 18, true);
SELECT pg_catalog.setval('public.subscription_number', 3, true);
SELECT pg_catalog.setval('public.topic_number', 3, true);
ALTER TABLE ONLY public.account_attributes
    ADD CONSTRAINT account_attributes_pkey PRIMARY KEY (provider, account, region);
ALTER TABLE ONLY public.account_clock
    ADD CONSTRAINT account_clock_pkey PRIMARY KEY (account);
ALTER TABLE ONLY public.active_consumer_group
    ADD CONSTRAINT active_consumer_group_pkey PRIMARY KEY (queue_id, consumer_group_id);
ALTER TABLE ONLY public.applied_file
    ADD CONSTRAINT applied_file_pkey PRIMARY KEY (id);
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
CREATE UNIQUE INDEX move_task_active ON public.move_task USING btree (queue_id) WHERE (status = ANY (ARRAY['RUNNING'::text, 'CANCELLING'::text]));
CREATE INDEX move_task_latest ON public.move_task USING btree (queue_id, started_at DESC);
CREATE INDEX push_due ON public.push USING btree (topic_id, subscription_id, due_at, publication_id);
CREATE INDEX queue_account ON public.queue USING btree (account);
CREATE INDEX receive_attempt_expiry ON public.receive_attempt USING btree (expires_at);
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
CREATE TRIGGER count_updates AFTER UPDATE ON public.consumer_group REFERENCING OLD TABLE AS removed NEW TABLE AS added FOR EACH STATEMENT EXECUTE FUNCTION public.count_definition_size('256');
CREATE TRIGGER count_updates AFTER UPDATE ON public.event_source_mapping REFERENCING OLD TABLE AS removed NEW TABLE AS added FOR EACH STATEMENT EXECUTE FUNCTION public.count_definition_size('1024');
CREATE TRIGGER count_updates AFTER UPDATE ON public.queue REFERENCING OLD TABLE AS removed NEW TABLE AS added FOR EACH STATEMENT EXECUTE FUNCTION public.count_definition_size('768');
CREATE TRIGGER count_updates AFTER UPDATE ON public.remote_function REFERENCING OLD TABLE AS removed NEW TABLE AS added FOR EACH STATEMENT EXECUTE FUNCTION public.count_definition_size('512');
CREATE TRIGGER count_updates AFTER UPDATE ON public.subscription REFERENCING OLD TABLE AS removed NEW TABLE AS added FOR EACH STATEMENT EXECUTE FUNCTION public.count_definition_size('512');
CREATE TRIGGER count_updates AFTER UPDATE ON public.topic REFERENCING OLD TABLE AS removed NEW TABLE AS added FOR EACH STATEMENT EXECUTE FUNCTION public.count_definition_size('1024');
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
