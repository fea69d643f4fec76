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
            (NULL::text COLLATE "C") AS text,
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
    expires_at timestamp with time zone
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
	('1234567890123456', 6277, 1799130836824),
	('000000000000', 6284, 1799130836853),
	('oc1', 6309, 1799130836883);
INSERT INTO public.active_consumer_group VALUES
	(1, 1799130829174, 1),
	(2, 1799130829568, 2),
	(3, 1799130830360, 3),
	(4, 1799130830386, 4),
	(5, 1799130830670, 5),
	(6, 1799130830696, 6),
	(7, 1799130830943, 7),
	(8, 1799130830997, 8),
	(9, 1799130831250, 9),
	(11, 1799130832213, 12),
	(11, 1799130832213, 13),
	(10, 1799130832308, 10),
	(10, 1799130832308, 11),
	(10, 1799130832308, 14),
	(10, 1799130832308, 15),
	(12, 1799130832709, 16),
	(12, 1799130832709, 17),
	(14, 1799130832976, 20),
	(15, 1799130833011, 21),
	(16, 1799130833047, 22),
	(17, 1799130833225, 23),
	(18, 1799130833242, 24);
INSERT INTO public.bulk_message VALUES
	('32333c31-7749-4ecb-8081-ec958d94f4d6', 0, '{-1,-1,-1}', '{1799130836853,1799130836853,1799130836853}', '{928174448912109568,928174448886943744,928174448845000704}', '{0,0,0}', '{"","",""}');
INSERT INTO public.bulk_task VALUES
	('32333c31-7749-4ecb-8081-ec958d94f4d6', 17, 'AWS', '000000000000', 'us-east-1', 'bulk-dead', 'primary', 'REDRIVE', 1, 'RUNNING', '2027-01-05 06:33:53.439+00', '2027-01-05 06:33:53.869+00', 3, 1, 0, 0);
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
	(1, 35);
INSERT INTO public.clock_lead VALUES
	(1, 1799130833916, 0);
INSERT INTO public.cluster VALUES
	(1, 1, '\xdb4de6127e1e02e0aa20c1510b4efc920e0ad902900cf14727054711b5bc2619');
INSERT INTO public.cluster_secret VALUES
	('push-key-2048', '\x308209e00201033082098a06092a864886f70d010701a082097b0482097730820973308205aa06092a864886f70d010701a082059b04820597308205933082058f060b2a864886f70d010c0a0102a08205403082053c306606092a864886f70d01050d3059303806092a864886f70d01050c302b04146278305fe20fc037020dab106c54e89ff400b53302022710020120300c06082a864886f70d02090500301d060960864801650304012a0410cd58070298f55a159d929ba1c3fbf9cc048204d0a9089f54e713f474b6b497dba2f45406108848395521e19c28b16a41ae1f520b38a2fcf4c8525a7891cc265cc4b72ec7431941afebe4e70cdab24146a76503817e41656fc82b4a71229dba07827aff1b11d270b3b5e15867a7e7da07e5d33702fa2f3fa79bfdd0da35b24a79f2f3e84de878e490835db4397512942015c3163b4609cadabd78983c53d74a32a9966c76b006808ef69aa2950bc9855138f451c7b68db68c72cd8cfe54d4ca21f8483f2cb0fb28350dbd691760cf3f5e1b63b704c2c8006b0dbd555981c6dfc5a775e52200d8991f602fdc46743def3bb02e12ad51de76c5d2629f2632d92a36d4692ce14840ef1089c52f458c0e4c81e3c65726b89b148a0b34fdb3c340a4ca39f4cabf4c9960c1f31fba2dfbfd2fb45e69e92e3311ff1efe837b9fb6637408c6d14a62f52c355e5e8583ec8b9a229a7d4890fcd6af31638048a1ca413c1f9af2ef8761f71523e76337724cf2953efdf6b629beac8069e18b7e945b3f59aa328a70ba52aca1fc089f0c62afd0fb01d076e46e7d63e52a2c255bc086980c4a1f235ea95082be0da27af2988d39172ef6009d91931a43c2d3055c75d00efe716a92eaedb04f0a9010ec539a63dbf3fb9eea55199326093c5d1153e66a3dd6c62c30312c6e51edda8f2b7c21a861c9b2d55157971c7321a046e4b7ca5cd687faddf2882e5c80cb60ecaf625f93ed9e82929d95637fc3586a03a4657f0bc0bddd1ca0b8e11ca54ab62c638083700c37d3f6ba151049570f1a28c019ed48367acc74e365de31b4ae769891c96c64e0cb32b365975b3cf38e13653e762579fcda011fd1a7090e8a525a38c10bc67acf7fe9e6e501673358bc8ccfdb5515ac0a4df99c2eabddf139286b900b6044653cbe0c8b02520aafab55b0e8881a80517f5ba2c70bf81dd3d54a20a3eed1899aba064ed99a0171fccf5f5df1577dc493ecf60f2b41c3e2c85e394502b23cf9b39d6af7dc9bee59394f62a866d6cf76fb98ca0fb9fbeba78b1f916fddb5ae110cac74bd6d01d9d6a62bd3de4ff25565cde8cb924af5f223897256381cb8602b920c8827092a9f44319a4901c324d2ee4981ebe3ab5d8f4e83094401a3abf20fd10025058b7d20598d28813f4b22cf8660dd043b2084817693240c103714b661b84586e5af6d7c240687d9a9c3857c23eb570350aaf7c43f26daaaf621de4aea3ec82a1039907ec4ba5149e5b753ad2eeb4a2de7d5ffe24209347d559abbe1d0414fe7a8635d7814783c6c86a1b0e22c08c807a16757c16b8958d9ba19f0085cb488693f739ec8e141db13ab94cf442c346aa672bab88ac540d7d6058fdf978f8620698b537fe01a27d6c60b351704618d05acf41e60114373a0e53f6cbb4ed93e0329ac60c38352bf2fb31b0cd9e8e0b6bd0595031f2867ca5acf36cee0fcb74e9d1b85b8911af2bbd05896523eda0f812fadc37d8ed89134af6232b76a1bb3122fd09e640a7befb4b0183fd6fd5c578ce19a0ebd003f16ea0d9d6d7f48252ace46b3fb7d068728b3509e1ca60bc5952206a90caacecae1306d8a7637e39d34d1a99ec243be9d671ada273bdaae38c649ec11c4df1602da34df63c865846b134d5af60ec5efe7c1dee8ee21a4a12cee992db43be45bd7c8c199aac0341f2389dbc7f2859ff708322c9a9269a538607f8cd89071fa2627f3a8dfa14737427047c82fd0523ab98d623261bd79439f657edff5e40312805a283e313c301706092a864886f70d010914310a1e080070007500730068302106092a864886f70d0109153114041254696d652031373939313330383239333133308203c106092a864886f70d010706a08203b2308203ae020100308203a706092a864886f70d010701306606092a864886f70d01050d3059303806092a864886f70d01050c302b0414eae3b42f6d0a7d0e4f22d307b5989d2e642393c402022710020120300c06082a864886f70d02090500301d060960864801650304012a0410dbee935f77497718c76f87e2737569878082033039fecc3d6a9576141c989f99c07da2cadbb570409e1dc80b924231006d86ad9e762a2c21b2762b5271f43ebca28eb08f8861bad0244466b62ca5a3ea769316d8828b9f0e45ae42aa31f50483fb93f76c625c477a2bfe2e8474ba25f93642f9ebf00c412e39b9f5618c2adbf6a87006143299bd56e761e0ae4ab556cced94fc60c5983be9ac9fdbc8e27fede8d7c13f5d7639f6ff3ecf61c1b6d2c29fa1456253cc6ffdbc96bb0fdacdbaaf841e5dbb82bcc3cc6fbb48128ddd9bbd01c1a769735b5057d0380894c1ae3b5329d084594c418cecdd5c6eebda415e687bc2bd38c32461bc98bc6f84144f7343612ba09dc038a7a370704f2cd81ad587dff304753faae6dee91b221495f1010476bf009d64d415a6043ce833a8d299b359557d3e935ce4f980e360122d9ab92fb3cbdb4b271954d179280c8e5f6896dd47c962399334f83b63fff4a8929080ea95a7924f44ae8183a666c5b9a3ac3742f10477a346c6a39311b14e9a49278ec4cbb76c1801135e0b50c9a0d8c9999f153dd482659f17b83743e15c5b1d6a7bf81444fa321d005d45d43f987ce1b1365acd7324b99fa143a6d50e084c0c25e38edf1cb5959a3e4bd745e2369c3bec6092341149f764645c9467702bc0d317849e1311a404e927ea3d256bb8b7c285ab82077e478ea0f5a2ede07fb47b068432276b398945aadaa86c57a09c06da3f041d7599d9ff3628189f8004c65f9801d490a17f3616ff53238d01234c26ef039971e78bd8224eabfa0f4ffd44787e6798785142f22a3c6989528f4a222caee87d57fe9be0c8bf5047989cf1faa7bbee32deed95592f6a01e7bed228df7785898269b75591e60835ba2382f18d111e2332128d78953c9431bb0e343ebff3f53c0bb6a8f886b57011c098565e23ada4aa16fc03f8ec187651396250bf214d115a193bb8c208b0ff57d9e1833bb6dbc9765fdb975f73d7d60ae3887ae50cd0f864c33d12ee4d950c76910cf07a4d760ce5f6bf09aeb6e987a5e8d5ed22db04120d8221022c4c32bae977b7c9c35f31463aed399bfb0a42dd0b9bcd1a2eb83f3de9f1c6b30fee27700305997e6d716c3b35ff18f2274aff90110907ecfa1dafc8e24ecda2802990a4e0d34b26d4ee861253fb9e7af0257842304d3031300d060960864801650304020105000420368bbe51c5121d04d46019d3b8959ffb0ad8442b64d02f53536c6b46dad01ce7041419dc97e3c82a9da5c61ef3f19e477914dad90b7602022710');
INSERT INTO public.consumer_group VALUES
	(1, 1, 'primary', NULL, true, NULL, NULL, '{}', '{}', '2027-01-05 06:33:48.824+00', '2027-01-05 06:33:48.824+00'),
	(2, 2, 'primary', NULL, true, NULL, NULL, '{}', '{}', '2027-01-05 06:33:48.824+00', '2027-01-05 06:33:48.824+00'),
	(3, 3, 'primary', NULL, true, NULL, NULL, '{}', '{}', '2027-01-05 06:33:52.824+00', '2027-01-05 06:33:52.824+00'),
	(4, 4, 'primary', NULL, true, NULL, NULL, '{}', '{}', '2027-01-05 06:33:52.824+00', '2027-01-05 06:33:52.824+00'),
	(5, 5, 'primary', NULL, true, NULL, NULL, '{}', '{}', '2027-01-05 06:33:56.853+00', '2027-01-05 06:33:56.853+00'),
	(6, 6, 'primary', NULL, true, NULL, NULL, '{}', '{}', '2027-01-05 06:33:56.853+00', '2027-01-05 06:33:56.853+00'),
	(7, 7, 'primary', NULL, true, NULL, NULL, '{}', '{}', '2027-01-05 06:33:56.853+00', '2027-01-05 06:33:56.853+00'),
	(8, 8, 'primary', NULL, true, NULL, NULL, '{}', '{}', '2027-01-05 06:33:56.853+00', '2027-01-05 06:33:56.853+00'),
	(9, 9, 'primary', NULL, true, NULL, NULL, '{}', '{}', '2027-01-05 06:33:56.853+00', '2027-01-05 06:33:56.853+00'),
	(10, 10, 'primary', NULL, true, NULL, NULL, '{"etag": "4c4f90b2-d5f6-4248-8f03-3764c3532bfd", "createdBy": "ocid1.queueworkrequest.oc1.local.4gcbvgkizxqozydtyaygvx3aldtf7zkmxevo7x2jy2b4nxbertm7u6omte5a", "lifecycle": "CREATING 0", "displayName": "Primary Consumer Group", "timeCreated": "1799130836883", "timeUpdated": "1799130836883"}', '{}', '2027-01-05 06:33:56.883+00', '2027-01-05 06:33:56.883+00'),
	(11, 10, 'primary-dlq', 'primary', false, NULL, NULL, '{}', '{}', '2027-01-05 06:33:56.883+00', '2027-01-05 06:33:56.883+00'),
	(12, 11, 'primary', NULL, true, NULL, NULL, '{}', '{}', '2027-01-05 06:33:56.883+00', '2027-01-05 06:33:56.883+00'),
	(13, 11, 'primary-dlq', 'primary', false, NULL, NULL, '{}', '{}', '2027-01-05 06:33:56.883+00', '2027-01-05 06:33:56.883+00'),
	(14, 10, 'ysx7udz3wtk5aa2akk7rvdcwqtuevg5zbapxstvhxcwzlawkfa23sq3eq57d-dlq', 'ysx7udz3wtk5aa2akk7rvdcwqtuevg5zbapxstvhxcwzlawkfa23sq3eq57d', false, NULL, NULL, '{}', '{}', '2027-01-05 06:33:56.883+00', '2027-01-05 06:33:56.883+00'),
	(15, 10, 'ysx7udz3wtk5aa2akk7rvdcwqtuevg5zbapxstvhxcwzlawkfa23sq3eq57d', NULL, true, ':kind = "order"', NULL, '{"etag": "61d16ade-877d-4178-af4e-812962066321", "createdBy": "ocid1.queueworkrequest.oc1.local.p3datly54z23x567vzke5znmcoekul67u2jynvq2rhlivkvve3v7mg7s3ug5", "lifecycle": "CREATING 0", "displayName": "review", "timeCreated": "1799130836883", "timeUpdated": "1799130836883"}', '{}', '2027-01-05 06:33:56.883+00', '2027-01-05 06:33:56.883+00'),
	(16, 12, 'primary', NULL, true, NULL, NULL, '{}', '{}', '2027-01-05 06:33:56.883+00', '2027-01-05 06:33:56.883+00'),
	(17, 12, 'primary-dlq', 'primary', false, NULL, NULL, '{}', '{}', '2027-01-05 06:33:56.883+00', '2027-01-05 06:33:56.883+00'),
	(20, 14, 'primary', NULL, true, NULL, NULL, '{}', '{}', '2027-01-05 06:33:52.976+00', '2027-01-05 06:33:52.976+00'),
	(21, 15, 'primary', NULL, true, NULL, NULL, '{}', '{}', '2027-01-05 06:33:56.853+00', '2027-01-05 06:33:56.853+00'),
	(22, 16, 'primary', NULL, true, NULL, NULL, '{}', '{}', '2027-01-05 06:33:56.853+00', '2027-01-05 06:33:56.853+00'),
	(23, 17, 'primary', NULL, true, NULL, NULL, '{}', '{}', '2027-01-05 06:33:56.853+00', '2027-01-05 06:33:56.853+00'),
	(24, 18, 'primary', NULL, true, NULL, NULL, '{}', '{}', '2027-01-05 06:33:56.853+00', '2027-01-05 06:33:56.853+00');
INSERT INTO public.created_function VALUES
	('000000000000', 'us-east-1', 'billing', 9000);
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
	(1799130832824, 928174435842658304, 1799130828824, NULL, 1, 8, 0, 0, 'mails-normal', NULL, '\x0200000000000200000000000c444c51536f7572636541726e000000356163733a6d6e733a636e2d6c6f63616c3a313233343536373839303132333435363a7175657565732f6d61696c732d6e6f726d616c00000012444c514f726967696e4d6573736167654964000000203637363044394241424644334441393635423133434139363642383135303030', '\x64656164', NULL, 1),
	(1799131432824, 928174436043984896, 1799130832824, 1799130832824, 2, 8, 1, 0, NULL, NULL, NULL, '\x64656c65746564', NULL, 2),
	(1799131432824, 928174436299837440, 1799130832824, 1799130832824, 2, 8, 1, 0, NULL, NULL, NULL, '\x657874656e646564', NULL, 2),
	(1799130832824, 928174436501164032, 1799130832824, NULL, 2, 16, 0, 0, NULL, NULL, NULL, '\x6c6f77', NULL, 2),
	(1799130832824, 928174436597633024, 1799130832824, NULL, 2, 1, 0, 0, NULL, NULL, NULL, '\x68696768', NULL, 2),
	(1799131132824, 928174436668936192, 1799130832824, NULL, 2, 8, 0, 0, NULL, NULL, NULL, '\x64656c61796564', NULL, 2),
	(1799130836853, 928174438283743232, 1799130836853, 1799130836853, 5, -1, 2, 2, 'orders', NULL, '\x0200000015000000020001000000046b696e6400000006537472696e670000000b6e61c3af766520f09f9982000000037261770000000642696e61727900000003000102', '\x64656164', NULL, 5),
	(1799131436853, 928174438795448320, 1799130836853, 1799130836853, 6, -1, 1, 0, NULL, NULL, '\x0200000015000000020001000000046b696e6400000006537472696e670000000b6e61c3af766520f09f9982000000037261770000000642696e61727900000003000102', '\x64656c65746564', NULL, 6),
	(1799131436853, 928174438896111616, 1799130836853, 1799130836853, 6, -1, 1, 0, NULL, NULL, '\x0200000015000000020001000000046b696e6400000006537472696e670000000b6e61c3af766520f09f9982000000037261770000000642696e61727900000003000102', '\x72656c6561736564', NULL, 6),
	(1799131436853, 928174438933860352, 1799130836853, 1799130836853, 6, -1, 1, 0, NULL, NULL, '\x0200000015000000020001000000046b696e6400000006537472696e670000000b6e61c3af766520f09f9982000000037261770000000642696e61727900000003000102', '\x74696d65642d6f7574', NULL, 6),
	(1799130836853, 928174438975803392, 1799130836853, NULL, 6, 0, 0, 0, NULL, NULL, '\x0200000015000000020001000000046b696e6400000006537472696e670000000b6e61c3af766520f09f9982000000037261770000000642696e61727900000003000102', '\x6669727374', NULL, 6),
	(1799130836853, 928174439017746432, 1799130836853, NULL, 6, 0, 0, 0, NULL, NULL, '\x0200000015000000020001000000046b696e6400000006537472696e670000000b6e61c3af766520f09f9982000000037261770000000642696e61727900000003000102', '\x7365636f6e64', NULL, 6),
	(1799130836853, 928174439055495168, 1799130836853, NULL, 6, 0, 0, 0, NULL, NULL, '\x0200000015000000020001000000046b696e6400000006537472696e670000000b6e61c3af766520f09f9982000000037261770000000642696e61727900000003000102', '\x7468697264', NULL, 6),
	(1799131136853, 928174439089049600, 1799130836853, NULL, 6, 0, 0, 0, NULL, NULL, NULL, '\x64656c61796564', NULL, 6),
	(1799130836883, 928174445116264448, 1799130836883, NULL, 15, 681813480, 0, 0, NULL, 'dead', NULL, NULL, NULL, 10),
	(1799130836883, 928174445166596096, 1799130836883, NULL, 15, 293991293, 0, 0, NULL, 'deleted', NULL, NULL, NULL, 10),
	(1799130836883, 928174445216927744, 1799130836883, NULL, 15, -761352685, 0, 0, NULL, 'released', NULL, NULL, NULL, 10),
	(1799130836883, 928174445267259392, 1799130836883, NULL, 15, -1968959595, 0, 0, NULL, 'timed-out', NULL, NULL, NULL, 10),
	(1799130836883, 928174445116264448, 1799130836883, 1799130836883, 11, 681813480, 2, 2, NULL, 'dead', NULL, NULL, NULL, 10),
	(1799131436883, 928174445166596096, 1799130836883, 1799130836883, 10, 293991293, 1, 0, NULL, 'deleted', NULL, NULL, NULL, 10),
	(1799131436883, 928174445216927744, 1799130836883, 1799130836883, 10, -761352685, 1, 0, NULL, 'released', NULL, NULL, NULL, 10),
	(1799131436883, 928174445267259392, 1799130836883, 1799130836883, 10, -1968959595, 1, 0, NULL, 'timed-out', NULL, NULL, NULL, 10),
	(1799130836883, 928174445606998016, 1799130836883, NULL, 10, -1968959595, 0, 0, NULL, 'timed-out', NULL, NULL, NULL, 10),
	(1799130836883, 928174445606998016, 1799130836883, NULL, 15, -1968959595, 0, 0, NULL, 'timed-out', NULL, NULL, NULL, 10),
	(1799130836883, 928174445644746752, 1799130836883, NULL, 10, -1968959595, 0, 0, NULL, 'timed-out', NULL, NULL, NULL, 10),
	(1799130836883, 928174445644746752, 1799130836883, NULL, 15, -1968959595, 0, 0, NULL, 'timed-out', NULL, NULL, NULL, 10),
	(1799130836883, 928174445737021440, 1799130836883, 1799130836883, 13, 681813480, 2, 2, NULL, 'dead', '\x02000000090000000100000000046b696e6400000000000000056f72646572', '\x64656164', NULL, 11),
	(1799131436883, 928174445783158784, 1799130836883, 1799130836883, 12, 293991293, 1, 0, NULL, 'deleted', '\x02000000090000000100000000046b696e6400000000000000056f72646572', '\x64656c65746564', NULL, 11),
	(1799131436883, 928174445808324608, 1799130836883, 1799130836883, 12, -761352685, 1, 0, NULL, 'released', '\x02000000090000000100000000046b696e6400000000000000056f72646572', '\x72656c6561736564', NULL, 11),
	(1799131436883, 928174445825101824, 1799130836883, 1799130836883, 12, -1968959595, 1, 0, NULL, 'timed-out', '\x02000000090000000100000000046b696e6400000000000000056f72646572', '\x74696d65642d6f7574', NULL, 11),
	(1799130836883, 928174446068371456, 1799130836883, NULL, 12, -1968959595, 0, 0, NULL, 'timed-out', '\x02000000090000000100000000046b696e6400000000000000056f72646572', '\x6669727374', NULL, 11),
	(1799130836883, 928174446093537280, 1799130836883, NULL, 12, -1968959595, 0, 0, NULL, 'timed-out', '\x02000000090000000100000000046b696e6400000000000000056f72646572', '\x7365636f6e64', NULL, 11),
	(1799130836853, 928174448098414592, 1799130836853, 1799130836853, 21, -1, 1, 1, 'moved', NULL, NULL, '\x31', NULL, 15),
	(1799130836853, 928174448173912064, 1799130836853, 1799130836853, 21, -1, 1, 1, 'moved', NULL, NULL, '\x32', NULL, 15),
	(1799130836853, 928174448845000704, 1799130836853, 1799130836853, 23, -1, 1, 1, 'bulk', NULL, NULL, '\x30', NULL, 17),
	(1799130836853, 928174448886943744, 1799130836853, 1799130836853, 23, -1, 1, 1, 'bulk', NULL, NULL, '\x31', NULL, 17),
	(1799130836853, 928174451420303360, 1799130836853, NULL, 24, 0, 0, 0, NULL, NULL, NULL, '\x32', NULL, 18),
	(1799130836853, 928174451470635008, 1799130836853, NULL, 22, 0, 0, 0, NULL, NULL, NULL, '\x30', NULL, 16);
INSERT INTO public.discarded_consumer_group VALUES
	(19, 13, 1799130832800),
	(18, 13, 1799130832800);
INSERT INTO public.event_source_mapping VALUES
	('0155fe69-1057-4088-94a3-8e0f1e898542', '000000000000', 'us-east-1', 'orders', 'billing', false, 5, 0, true, '{"{\"body\":{\"kind\":[\"order\"]}}"}', NULL, '{}', '{"team": "shop"}', false, '2027-01-05 06:33:56.853+00');
INSERT INTO public.fifo_deduplication VALUES
	(1799131136853, 928174439495897088, 928174439495897088, 8, '', 'dead', 8),
	(1799131136853, 928174439718195200, 928174439718195200, 8, '', 'deleted', 8),
	(1799131136853, 928174439768526848, 928174439768526848, 8, '', 'released', 8),
	(1799131136853, 928174439823052800, 928174439823052800, 8, '', 'timed-out', 8),
	(1799131136853, 928174439885967360, 928174439885967360, 8, '', 'first', 8),
	(1799131136853, 928174439902744576, 928174439902744576, 8, '', 'second', 8),
	(1799131136853, 928174439932104704, 928174439932104704, 8, '', 'third', 8);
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
	(928174437553934336, 1799130836824, 928174437553934336, 1799130832824, NULL, 3, 0, 0, 'dead', 'mails-fifo', '\x0200000000000300000000000c444c51536f7572636541726e000000336163733a6d6e733a636e2d6c6f63616c3a313233343536373839303132333435363a7175657565732f6d61696c732d6669666f00000012444c514f726967696e4d65737361676549640000002043444130443942423239333746324339424142374532433943313431353030300000000e4d65737361676547726f757049640000000464656164', '\x64656164', 3),
	(928174437688152064, 1799131436824, 928174437688152064, 1799130836824, 1799130836824, 4, 1, 0, 'deleted', NULL, '\x0200000000000100000000000e4d65737361676547726f757049640000000764656c65746564', '\x64656c65746564', 4),
	(928174437734289408, 1799131436824, 928174437734289408, 1799130836824, 1799130836824, 4, 1, 0, 'extended', NULL, '\x0200000000000100000000000e4d65737361676547726f7570496400000008657874656e646564', '\x657874656e646564', 4),
	(928174437788815360, 1799130836824, 928174437788815360, 1799130836824, NULL, 4, 0, 0, 'low', NULL, '\x0200000000000100000000000e4d65737361676547726f75704964000000036c6f77', '\x6c6f77', 4),
	(928174437813981184, 1799130836824, 928174437813981184, 1799130836824, NULL, 4, 0, 0, 'high', NULL, '\x0200000000000100000000000e4d65737361676547726f757049640000000468696768', '\x68696768', 4),
	(928174437830758400, 1799130836824, 928174437830758400, 1799130836824, NULL, 4, 0, 0, 'delayed', NULL, '\x0200000000000100000000000e4d65737361676547726f757049640000000764656c61796564', '\x64656c61796564', 4),
	(928174439495897088, 1799130836853, 928174439495897088, 1799130836853, 1799130836853, 7, 2, 2, 'dead', 'orders.fifo', '\x0200000015000100020001000000164d65737361676544656475706c69636174696f6e49640000000464656164000000046b696e6400000006537472696e670000000b6e61c3af766520f09f9982000000037261770000000642696e61727900000003000102', '\x64656164', 7),
	(928174439718195200, 1799131436853, 928174439718195200, 1799130836853, 1799130836853, 8, 1, 0, 'deleted', NULL, '\x0200000015000100020001000000164d65737361676544656475706c69636174696f6e49640000000764656c65746564000000046b696e6400000006537472696e670000000b6e61c3af766520f09f9982000000037261770000000642696e61727900000003000102', '\x64656c65746564', 8),
	(928174439768526848, 1799131436853, 928174439768526848, 1799130836853, 1799130836853, 8, 1, 0, 'released', NULL, '\x0200000015000100020001000000164d65737361676544656475706c69636174696f6e49640000000872656c6561736564000000046b696e6400000006537472696e670000000b6e61c3af766520f09f9982000000037261770000000642696e61727900000003000102', '\x72656c6561736564', 8),
	(928174439823052800, 1799131436853, 928174439823052800, 1799130836853, 1799130836853, 8, 1, 0, 'timed-out', NULL, '\x0200000015000100020001000000164d65737361676544656475706c69636174696f6e49640000000974696d65642d6f7574000000046b696e6400000006537472696e670000000b6e61c3af766520f09f9982000000037261770000000642696e61727900000003000102', '\x74696d65642d6f7574', 8),
	(928174439885967360, 1799130836853, 928174439885967360, 1799130836853, NULL, 8, 0, 0, 'timed-out', NULL, '\x0200000015000100020001000000164d65737361676544656475706c69636174696f6e4964000000056669727374000000046b696e6400000006537472696e670000000b6e61c3af766520f09f9982000000037261770000000642696e61727900000003000102', '\x6669727374', 8),
	(928174439902744576, 1799130836853, 928174439902744576, 1799130836853, NULL, 8, 0, 0, 'timed-out', NULL, '\x0200000015000100020001000000164d65737361676544656475706c69636174696f6e4964000000067365636f6e64000000046b696e6400000006537472696e670000000b6e61c3af766520f09f9982000000037261770000000642696e61727900000003000102', '\x7365636f6e64', 8),
	(928174439932104704, 1799130836853, 928174439932104704, 1799130836853, NULL, 8, 0, 0, 'timed-out', NULL, '\x0200000015000100020001000000164d65737361676544656475706c69636174696f6e4964000000057468697264000000046b696e6400000006537472696e670000000b6e61c3af766520f09f9982000000037261770000000642696e61727900000003000102', '\x7468697264', 8);
INSERT INTO public.fifo_message_group VALUES
	(1, 0, 0, 0, 0, '1', 0),
	(2, 0, 0, 0, 0, '2', 0),
	(3, 0, 0, 0, 0, '3', 0),
	(4, 0, 0, 0, 0, '4', 0),
	(5, 0, 0, 0, 0, '5', 0),
	(6, 0, 0, 0, 0, '6', 0),
	(7, 0, 0, 0, 0, '7', 0),
	(8, 0, 0, 0, 0, '8', 0),
	(9, 0, 0, 0, 0, '9', 0),
	(10, 0, 0, 0, 0, '10', 0),
	(11, 0, 0, 0, 0, '11', 0),
	(12, 0, 0, 0, 0, '12', 0),
	(13, 0, 0, 0, 0, '13', 0),
	(14, 0, 0, 0, 0, '14', 0),
	(15, 0, 0, 0, 0, '15', 0),
	(16, 0, 0, 0, 0, '16', 0),
	(17, 0, 0, 0, 0, '17', 0),
	(18, 0, 0, 0, 0, '18', 0),
	(19, 0, 0, 0, 0, '19', 0),
	(20, 0, 0, 0, 0, '20', 0),
	(21, 0, 0, 0, 0, '21', 0),
	(22, 0, 0, 0, 0, '22', 0),
	(23, 0, 0, 0, 0, '23', 0),
	(24, 0, 0, 0, 0, '24', 0),
	(25, 0, 0, 0, 0, '25', 0),
	(26, 0, 0, 0, 0, '26', 0),
	(27, 0, 0, 0, 0, '27', 0),
	(28, 0, 0, 0, 0, '28', 0),
	(29, 0, 0, 0, 0, '29', 0),
	(30, 0, 0, 0, 0, '30', 0),
	(31, 0, 0, 0, 0, '31', 0),
	(32, 0, 0, 0, 0, '32', 0),
	(33, 0, 0, 0, 0, '33', 0),
	(34, 0, 0, 0, 0, '34', 0),
	(35, 0, 0, 0, 0, '35', 0),
	(36, 0, 0, 0, 0, '36', 0),
	(37, 0, 0, 0, 0, '37', 0),
	(38, 0, 0, 0, 0, '38', 0),
	(39, 0, 0, 0, 0, '39', 0),
	(40, 0, 0, 0, 0, '40', 0),
	(41, 0, 0, 0, 0, '41', 0),
	(42, 0, 0, 0, 0, '42', 0),
	(43, 0, 0, 0, 0, '43', 0),
	(44, 0, 0, 0, 0, '44', 0),
	(45, 0, 0, 0, 0, '45', 0),
	(46, 0, 0, 0, 0, '46', 0),
	(47, 0, 0, 0, 0, '47', 0),
	(48, 0, 0, 0, 0, '48', 0),
	(49, 0, 0, 0, 0, '49', 0),
	(50, 0, 0, 0, 0, '50', 0),
	(51, 0, 0, 0, 0, '51', 0),
	(52, 0, 0, 0, 0, '52', 0),
	(53, 0, 0, 0, 0, '53', 0),
	(54, 0, 0, 0, 0, '54', 0),
	(55, 0, 0, 0, 0, '55', 0),
	(56, 0, 0, 0, 0, '56', 0),
	(57, 0, 0, 0, 0, '57', 0),
	(58, 0, 0, 0, 0, '58', 0),
	(59, 0, 0, 0, 0, '59', 0),
	(60, 0, 0, 0, 0, '60', 0),
	(61, 0, 0, 0, 0, '61', 0),
	(62, 0, 0, 0, 0, '62', 0),
	(63, 0, 0, 0, 0, '63', 0),
	(64, 0, 0, 0, 0, '64', 0),
	(65, 0, 0, 0, 0, '65', 0),
	(66, 0, 0, 0, 0, '66', 0),
	(67, 0, 0, 0, 0, '67', 0),
	(68, 0, 0, 0, 0, '68', 0),
	(69, 0, 0, 0, 0, '69', 0),
	(70, 0, 0, 0, 0, '70', 0),
	(71, 0, 0, 0, 0, '71', 0),
	(72, 0, 0, 0, 0, '72', 0),
	(73, 0, 0, 0, 0, '73', 0),
	(74, 0, 0, 0, 0, '74', 0),
	(75, 0, 0, 0, 0, '75', 0),
	(76, 0, 0, 0, 0, '76', 0),
	(77, 0, 0, 0, 0, '77', 0),
	(78, 0, 0, 0, 0, '78', 0),
	(79, 0, 0, 0, 0, '79', 0),
	(80, 0, 0, 0, 0, '80', 0),
	(81, 0, 0, 0, 0, '81', 0),
	(82, 0, 0, 0, 0, '82', 0),
	(83, 0, 0, 0, 0, '83', 0),
	(84, 0, 0, 0, 0, '84', 0),
	(85, 0, 0, 0, 0, '85', 0),
	(86, 0, 0, 0, 0, '86', 0),
	(87, 0, 0, 0, 0, '87', 0),
	(88, 0, 0, 0, 0, '88', 0),
	(89, 0, 0, 0, 0, '89', 0),
	(90, 0, 0, 0, 0, '90', 0),
	(91, 0, 0, 0, 0, '91', 0),
	(92, 0, 0, 0, 0, '92', 0),
	(93, 0, 0, 0, 0, '93', 0),
	(94, 0, 0, 0, 0, '94', 0),
	(95, 0, 0, 0, 0, '95', 0),
	(96, 0, 0, 0, 0, '96', 0),
	(97, 0, 0, 0, 0, '97', 0),
	(98, 0, 0, 0, 0, '98', 0),
	(99, 0, 0, 0, 0, '99', 0),
	(100, 0, 0, 0, 0, '100', 0),
	(928174437553934336, 1799130836824, 928174437553934336, 0, 3, 'dead', 3),
	(928174436941565957, 9000001799130836824, 928174436941565952, 928174436941565952, 4, 'dead', 4),
	(928174437688152065, 1799131436824, 928174437688152064, 928174437688152064, 4, 'deleted', 4),
	(928174437734289409, 1799131436824, 928174437734289408, 928174437734289408, 4, 'extended', 4),
	(928174437788815360, 1799130836824, 928174437788815360, 0, 4, 'low', 4),
	(928174437813981184, 1799130836824, 928174437813981184, 0, 4, 'high', 4),
	(928174437830758400, 1799130836824, 928174437830758400, 0, 4, 'delayed', 4),
	(928174439495897088, 1799130836853, 928174439495897088, 0, 7, 'dead', 7),
	(928174439495897094, 9000001799130836853, 928174439495897088, 928174439495897088, 8, 'dead', 8),
	(928174439718195201, 1799131436853, 928174439718195200, 928174439718195200, 8, 'deleted', 8),
	(928174439768526849, 1799131436853, 928174439768526848, 928174439768526848, 8, 'released', 8),
	(928174439823052801, 1799131436853, 928174439823052800, 928174439823052800, 8, 'timed-out', 8);
INSERT INTO public.flyway_schema_history VALUES
	(1, '1', 'baseline', 'SQL', 'V1__baseline.sql', 1202202085, 'postgres', '2027-01-05 06:33:36.80262', 104, true),
	(2, NULL, 'distribute', 'SQL', 'R__distribute.sql', -1828202478, 'postgres', '2027-01-05 06:33:36.80262', 5, true);
INSERT INTO public.move_task VALUES
	('d290ad99-9dc2-4af8-acc1-614cdfe1ad22', 15, 'AWS', '000000000000', 'us-east-1', 'moved-dead', NULL, 1, 'RUNNING', NULL, '2027-01-05 06:33:56.853+00', 1, 3, '', 1799130836853, 928174448098414591);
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
	(928174438283743232, 1799130836853, 6, -1, 6),
	(928174445116264448, 1799130836883, 10, 681813480, 10),
	(928174445737021440, 1799130836883, 12, 681813480, 11);
INSERT INTO public.payload VALUES
	(10, 928174445116264448, '\x02000000090000000100000000046b696e6400000000000000056f72646572', '\x64656164'),
	(10, 928174445166596096, '\x02000000090000000100000000046b696e6400000000000000056f72646572', '\x64656c65746564'),
	(10, 928174445216927744, '\x02000000090000000100000000046b696e6400000000000000056f72646572', '\x72656c6561736564'),
	(10, 928174445267259392, '\x02000000090000000100000000046b696e6400000000000000056f72646572', '\x74696d65642d6f7574'),
	(10, 928174445606998016, '\x02000000090000000100000000046b696e6400000000000000056f72646572', '\x6669727374'),
	(10, 928174445644746752, '\x02000000090000000100000000046b696e6400000000000000056f72646572', '\x7365636f6e64');
INSERT INTO public.publication VALUES
	(1, 928174442817785856, 1799130836853, 1799217236853, NULL, 'http://server.invalid', NULL, '\x70656e64696e6720534e532070757368', false),
	(3, 928174447150501888, 1799130836824, 1799217236824, 'urgent', 'http://server.invalid', NULL, '\x70656e64696e67204d4e532070757368', false);
INSERT INTO public.push VALUES
	(1, 928174442817785856, 2, 1799130856853, 1, 0),
	(3, 928174447150501888, 3, 1799130847824, 1, 0);
INSERT INTO public.queue VALUES
	(1, 'ALIBABA', '1234567890123456', 'cn-local', 'failed-normal', 'STANDARD', 0, 30000, 345600000, 0, 65536, NULL, NULL, 'QUEUE', 'PRIORITY', '{"LoggingEnabled": "False"}', '{}', '2027-01-05 06:33:48.824+00', '2027-01-05 06:33:48.824+00', 1799130829174),
	(2, 'ALIBABA', '1234567890123456', 'cn-local', 'mails-normal', 'STANDARD', 0, 600000, 345600000, 0, 65536, 'failed-normal', 2, 'QUEUE', 'PRIORITY', '{"LoggingEnabled": "False"}', '{"team": "shop"}', '2027-01-05 06:33:48.824+00', '2027-01-05 06:33:48.824+00', 1799130829568),
	(3, 'ALIBABA', '1234567890123456', 'cn-local', 'failed-fifo', 'FIFO', 0, 30000, 345600000, 0, 65536, NULL, NULL, 'QUEUE', 'PRIORITY', '{"LoggingEnabled": "False"}', '{}', '2027-01-05 06:33:52.824+00', '2027-01-05 06:33:52.824+00', 1799130830360),
	(4, 'ALIBABA', '1234567890123456', 'cn-local', 'mails-fifo', 'FIFO', 0, 600000, 345600000, 0, 65536, 'failed-fifo', 2, 'QUEUE', 'PRIORITY', '{"LoggingEnabled": "False"}', '{"team": "shop"}', '2027-01-05 06:33:52.824+00', '2027-01-05 06:33:52.824+00', 1799130830386),
	(5, 'AWS', '000000000000', 'us-east-1', 'dead', 'STANDARD', 0, 30000, 345600000, 0, 1048576, NULL, NULL, 'QUEUE', 'RECEIVE_STATE', '{"SqsManagedSseEnabled": "true"}', '{}', '2027-01-05 06:33:56.853+00', '2027-01-05 06:33:56.853+00', 1799130830670),
	(6, 'AWS', '000000000000', 'us-east-1', 'orders', 'STANDARD', 0, 600000, 86400000, 0, 1048576, 'dead', 2, 'QUEUE', 'RECEIVE_STATE', '{"Policy": "{\"Version\": \"2012-10-17\", \"Statement\": [{\"Effect\": \"Allow\", \"Principal\": \"*\", \"Action\": \"sqs:SendMessage\", \"Resource\": \"arn:aws:sqs:us-east-1:000000000000:orders\"}]}", "SqsManagedSseEnabled": "true"}', '{"team": "Zürich"}', '2027-01-05 06:33:56.853+00', '2027-01-05 06:33:56.853+00', 1799130830696),
	(7, 'AWS', '000000000000', 'us-east-1', 'dead.fifo', 'FIFO', 0, 30000, 345600000, 0, 1048576, NULL, NULL, 'QUEUE', 'RECEIVE_STATE', '{"DeduplicationScope": "queue", "FifoThroughputLimit": "perQueue", "SqsManagedSseEnabled": "true", "ContentBasedDeduplication": "false"}', '{}', '2027-01-05 06:33:56.853+00', '2027-01-05 06:33:56.853+00', 1799130830943),
	(8, 'AWS', '000000000000', 'us-east-1', 'orders.fifo', 'FIFO', 0, 600000, 86400000, 0, 1048576, 'dead.fifo', 2, 'QUEUE', 'RECEIVE_STATE', '{"Policy": "{\"Version\": \"2012-10-17\", \"Statement\": [{\"Effect\": \"Allow\", \"Principal\": \"*\", \"Action\": \"sqs:SendMessage\", \"Resource\": \"arn:aws:sqs:us-east-1:000000000000:orders.fifo\"}]}", "DeduplicationScope": "queue", "FifoThroughputLimit": "perQueue", "SqsManagedSseEnabled": "true", "ContentBasedDeduplication": "false"}', '{"team": "Zürich"}', '2027-01-05 06:33:56.853+00', '2027-01-05 06:33:56.853+00', 1799130830997),
	(9, 'AWS', '000000000000', 'us-east-1', 'subscriber', 'STANDARD', 0, 30000, 345600000, 0, 1048576, NULL, NULL, 'QUEUE', 'RECEIVE_STATE', '{"SqsManagedSseEnabled": "true"}', '{}', '2027-01-05 06:33:56.853+00', '2027-01-05 06:33:56.853+00', 1799130831250),
	(11, 'OCI', 'oc1', 'local', 'vvlqpfacjssc2cobt63bfm4zsivewausm6jm4ttpouhazkgw2txejh57usqp', 'STANDARD', 0, 600000, 86400000, 30000, 262144, NULL, 2, 'QUEUE', 'CHANNEL', '{"etag": "d453ef54-3e46-48a0-a3b8-307d4eddcc8b", "createdBy": "ocid1.queueworkrequest.oc1.local.krk6c2o23ubyuy5mzx23u5gbwhfvqtax4r2ecs2kdh4zvfvwhyutddj626vt", "lifecycle": "CREATING 0", "displayName": "ordered", "timeCreated": "1799130836883", "timeUpdated": "1799130836883", "compartmentId": "shop"}', '{"team": "shop"}', '2027-01-05 06:33:56.883+00', '2027-01-05 06:33:56.883+00', 1799130832213),
	(10, 'OCI', 'oc1', 'local', 'ysx7udz3wtk5aa2akk7rvdcwqtuevg3mohc3e3ml2hwxfxtagjrqdel5quai', 'STANDARD', 0, 600000, 86400000, 30000, 262144, NULL, 2, 'QUEUE', 'CHANNEL', '{"etag": "80022d91-a1ae-4c6f-86f2-b009b1d49bfd", "createdBy": "ocid1.queueworkrequest.oc1.local.4gcbvgkizxqozydtyaygvx3aldtf7zkmxevo7x2jy2b4nxbertm7u6omte5a", "lifecycle": "CREATING 0", "displayName": "jobs", "timeCreated": "1799130836883", "timeUpdated": "1799130836883", "capabilities": "CONSUMER_GROUPS", "compartmentId": "shop"}', '{"team": "shop"}', '2027-01-05 06:33:56.883+00', '2027-01-05 06:33:56.883+00', 1799130832308),
	(12, 'OCI', 'oc1', 'local', 'm3ghm2czbtjlntgiexlo4fkfnwuotojrv5a2zbk447o5dlro2atqw6buy2ax', 'STANDARD', 0, 30000, 86400000, 30000, 262144, NULL, NULL, 'QUEUE', 'CHANNEL', '{"etag": "44450981-200a-40cf-90b8-2e239fa227bc", "createdBy": "ocid1.queueworkrequest.oc1.local.mjnzxx2soklrpovihdsntwzi2eurlccvza4ezfvd6w7jmntulnpd4cxtdz26", "lifecycle": "UPDATING 0", "definedTags": "{\"a\":{\"tag0\":\"xxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxx\",\"tag1\":\"xxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxx\",\"tag2\":\"xxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxx\",\"tag3\":\"xxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxx\",\"tag4\":\"xxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxx\",\"tag5\":\"xxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxx\",\"tag6\":\"xxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxx\",\"tag7\":\"xxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxx\",\"tag8\":\"xxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxx\",\"tag9\":\"xxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxx\"},\"b\":{\"tag0\":\"xxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxx\",\"tag1\":\"xxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxx\",\"tag2\":\"xxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxx\",\"tag3\":\"xxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxx\",\"tag4\":\"xxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxx\",\"tag5\":\"xxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxx\",\"tag6\":\"xxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxx\",\"tag7\":\"xxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxx\",\"tag8\":\"xxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxx\",\"tag9\":\"xxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxx\"}}", "displayName": "tagged", "timeCreated": "1799130836883", "timeUpdated": "1799130836883", "compartmentId": "shop"}', '{"tag0": "xxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxx", "tag1": "xxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxx", "tag2": "xxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxx", "tag3": "xxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxx", "tag4": "xxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxx", "tag5": "xxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxx", "tag6": "xxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxx", "tag7": "xxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxx", "tag8": "xxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxx", "tag9": "xxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxx"}', '2027-01-05 06:33:56.883+00', '2027-01-05 06:33:56.883+00', 1799130832709),
	(17, 'AWS', '000000000000', 'us-east-1', 'bulk-dead', 'STANDARD', 0, 30000, 345600000, 0, 1048576, NULL, NULL, 'QUEUE', 'RECEIVE_STATE', '{"SqsManagedSseEnabled": "true"}', '{}', '2027-01-05 06:33:56.853+00', '2027-01-05 06:33:56.853+00', 1799130833225),
	(14, 'AWS', '111122223333', 'us-east-1', 'Invoices', 'STANDARD', 7000, 30000, 345600000, 0, 1048576, NULL, NULL, 'QUEUE', 'RECEIVE_STATE', '{"SqsManagedSseEnabled": "true"}', '{}', '2027-01-05 06:33:52.976+00', '2027-01-05 06:33:52.976+00', 1799130832976),
	(15, 'AWS', '000000000000', 'us-east-1', 'moved-dead', 'STANDARD', 0, 30000, 345600000, 0, 1048576, NULL, NULL, 'QUEUE', 'RECEIVE_STATE', '{"SqsManagedSseEnabled": "true"}', '{}', '2027-01-05 06:33:56.853+00', '2027-01-05 06:33:56.853+00', 1799130833011),
	(16, 'AWS', '000000000000', 'us-east-1', 'moved', 'STANDARD', 0, 0, 345600000, 0, 1048576, 'moved-dead', 1, 'QUEUE', 'RECEIVE_STATE', '{"SqsManagedSseEnabled": "true"}', '{}', '2027-01-05 06:33:56.853+00', '2027-01-05 06:33:56.853+00', 1799130833047),
	(18, 'AWS', '000000000000', 'us-east-1', 'bulk', 'STANDARD', 0, 0, 345600000, 0, 1048576, 'bulk-dead', 1, 'QUEUE', 'RECEIVE_STATE', '{"SqsManagedSseEnabled": "true"}', '{}', '2027-01-05 06:33:56.853+00', '2027-01-05 06:33:56.853+00', 1799130833242);
INSERT INTO public.remote_function VALUES
	('000000000000', 'us-east-1', 'billing', 'http://endpoint.invalid/billing', NULL, 8000, false, false, NULL, NULL, NULL);
INSERT INTO public.schema_compatibility VALUES
	('1', '1');
INSERT INTO public.subscription VALUES
	(1, 1, 'd4e6809e-7061-4871-8e07-fd0a93737ac3', 'arn:aws:sqs:us-east-1:000000000000:subscriber', 'subscriber', 'sqs', 'NONE', NULL, '2027-01-05 06:33:56.853+00', '2027-01-05 06:33:56.853+00', NULL, '{"Owner": "000000000000", "Status": "CONFIRMED", "Protocol": "sqs", "FilterPolicy": "{\"kind\":[\"order\"]}", "FilterPolicyScope": "MessageBody", "RawMessageDelivery": "true", "SubscriptionPrincipal": "arn:aws:iam::000000000000:user/polyqueue", "AuthenticateOnUnsubscribe": "true", "ConfirmationWasAuthenticated": "true"}', '000000000000', 'us-east-1', NULL, NULL, NULL),
	(2, 1, 'ec1f04dd-c13c-4723-be4d-7eea2386fc18', 'http://endpoint.invalid/sns', NULL, 'http', 'NONE', NULL, '2027-01-05 06:33:56.853+00', '2027-01-05 06:33:56.853+00', 'dead', '{"Owner": "000000000000", "Token": "0e07cb84fec3c497a634007d05fc8c95afa719a97f10137e52595f19ce8c7f3e61726e3a6177733a736e733a75732d656173742d313a3030303030303030303030303a6576656e7473", "Status": "CONFIRMED", "Protocol": "http", "RedrivePolicy": "{\"deadLetterTargetArn\": \"arn:aws:sqs:us-east-1:000000000000:dead\", \"maxReceiveCount\": 3}", "SubscriptionPrincipal": "arn:aws:iam::000000000000:user/polyqueue", "AuthenticateOnUnsubscribe": "false", "ConfirmationWasAuthenticated": "false"}', NULL, NULL, '000000000000', 'us-east-1', NULL),
	(3, 3, 'web', 'http://endpoint.invalid/mns', NULL, 'SIMPLIFIED', 'BACKOFF', 'urgent', '2027-01-05 06:33:56.824+00', '2027-01-05 06:33:56.824+00', NULL, '{}', NULL, NULL, NULL, NULL, NULL);
INSERT INTO public.test_account VALUES
	('default', '["{\"lambda\": {\"functions\": [{\"name\": \"billing\", \"endpoint\": \"http://endpoint.invalid/billing\", \"Timeout\": 8}]}}"]', '[]', false, 1799130831944),
	('111122223333', '["{\"sns\":{\"topics\":[]},\"sqs\":{\"queues\":[{\"name\":\"Invoices\",\"DelaySeconds\":7,\"tags\":{}}],\"externalQueues\":[]},\"lambda\":{\"functions\":[]}}"]', '[{"kind":"QUEUE","stack":"","logicalId":"Invoices","name":"Invoices","environment":{},"unresolved":{},"timeoutSeconds":0,"skippedTrigger":""}]', false, 1799130832983);
INSERT INTO public.topic VALUES
	(1, 'AWS', '000000000000', 'us-east-1', 'events', 262144, 86400000, '{"DisplayName": "Shop"}', '2027-01-05 06:33:56.853+00', '2027-01-05 06:33:56.853+00', '{"team": "shop"}', NULL),
	(2, 'AWS', '000000000000', 'us-east-1', 'events.fifo', 262144, 86400000, '{"FifoTopic": "true"}', '2027-01-05 06:33:56.853+00', '2027-01-05 06:33:56.853+00', '{}', 'TOPIC'),
	(3, 'ALIBABA', '1234567890123456', 'cn-local', 'news', 32768, 86400000, '{"LoggingEnabled": "False"}', '2027-01-05 06:33:56.824+00', '2027-01-05 06:33:56.824+00', '{}', NULL);
INSERT INTO public.topic_deduplication VALUES
	(2, 1799131136853, 928174443073638400, 928174443077832704, '', 'a');
INSERT INTO public.topic_sequence VALUES
	(2, 928174443077832704);
INSERT INTO public.work_request VALUES
	('ocid1.queueworkrequest.oc1.local.4gcbvgkizxqozydtyaygvx3aldtf7zkmxevo7x2jy2b4nxbertm7u6omte5a', 'OCI', 'oc1', 'CREATE_QUEUE', 'shop', '{"resource": "ocid1.queue.oc1.local.ysx7udz3wtk5aa2akk7rvdcwqtuevg3mohc3e3ml2hwxfxtagjrqdel5quai"}', 'CREATE_QUEUE ', 'jobs', '021ac2f6af562e3bae058e6548aca59779945e9eee611e6b4bd79de027361ab3', '2027-01-05 06:33:56.883+00', '2027-01-05 06:33:56.883+00'),
	('ocid1.queueworkrequest.oc1.local.krk6c2o23ubyuy5mzx23u5gbwhfvqtax4r2ecs2kdh4zvfvwhyutddj626vt', 'OCI', 'oc1', 'CREATE_QUEUE', 'shop', '{"resource": "ocid1.queue.oc1.local.vvlqpfacjssc2cobt63bfm4zsivewausm6jm4ttpouhazkgw2txejh57usqp"}', 'CREATE_QUEUE ', 'ordered', '4f64bdd5eb08d86e1124a5261017f95570e78167bbda80f9c23fc4e37e9ed6c1', '2027-01-05 06:33:56.883+00', '2027-01-05 06:33:56.883+00'),
	('ocid1.queueworkrequest.oc1.local.p3datly54z23x567vzke5znmcoekul67u2jynvq2rhlivkvve3v7mg7s3ug5', 'OCI', 'oc1', 'CREATE_CONSUMER_GROUP', 'shop', '{"resource": "ocid1.queueconsumergroup.oc1.local.ysx7udz3wtk5aa2akk7rvdcwqtuevg5zbapxstvhxcwzlawkfa23sq3eq57d"}', NULL, NULL, NULL, '2027-01-05 06:33:56.883+00', '2027-01-05 06:33:56.883+00'),
	('ocid1.queueworkrequest.oc1.local.mjnzxx2soklrpovihdsntwzi2eurlccvza4ezfvd6w7jmntulnpd4cxtdz26', 'OCI', 'oc1', 'CREATE_QUEUE', 'shop', '{"resource": "ocid1.queue.oc1.local.m3ghm2czbtjlntgiexlo4fkfnwuotojrv5a2zbk447o5dlro2atqw6buy2ax"}', 'CREATE_QUEUE ', 'tagged', '0dc20f8392ddaab3ce0b56abd84db73b69a6aa8449c437d43aff829d33ffaeb7', '2027-01-05 06:33:56.883+00', '2027-01-05 06:33:56.883+00'),
	('ocid1.queueworkrequest.oc1.local.6fwyyjayxbtz3xljhnhvjsbx27obadqitrevoiynytku4u75yqix6yv64j62', 'OCI', 'oc1', 'UPDATE_QUEUE', 'shop', '{"resource": "ocid1.queue.oc1.local.m3ghm2czbtjlntgiexlo4fkfnwuotojrv5a2zbk447o5dlro2atqw6buy2ax"}', NULL, NULL, NULL, '2027-01-05 06:33:56.883+00', '2027-01-05 06:33:56.883+00'),
	('ocid1.queueworkrequest.oc1.local.rhntyjie5gg5unfuavomtg7ihg5zyozlkjqjvw3icowexdkluxpa6hm57np5', 'OCI', 'oc1', 'DELETE_QUEUE', 'shop', '{"resource": "ocid1.queue.oc1.local.ppnrksxaq4t5hfsrdevfe2txkzibtmnwtjvkfus74rb5bqoenleedh45w2tw", "lastState": "{\"id\":13,\"key\":{\"provider\":\"OCI\",\"account\":\"oc1\",\"region\":\"local\",\"name\":\"ppnrksxaq4t5hfsrdevfe2txkzibtmnwtjvkfus74rb5bqoenleedh45w2tw\"},\"kind\":\"STANDARD\",\"definition\":{\"settings\":{\"delay\":\"PT0S\",\"visibilityTimeout\":\"PT30S\",\"retention\":\"PT24H\",\"receiveWait\":\"PT30S\",\"maximumMessageSize\":262144,\"redrive\":null,\"deduplicationScope\":\"QUEUE\",\"bucketing\":\"CHANNEL\"},\"attributes\":{\"compartmentId\":\"shop\",\"timeCreated\":\"1799130836883\",\"etag\":\"2f528371-7604-49c5-ab16-dfb26b4a515a\",\"lifecycle\":\"DELETING 0\",\"displayName\":\"deleted\",\"createdBy\":\"ocid1.queueworkrequest.oc1.local.faiipkp2tl5seg74o7ucp2xkewqo3xamlxyzyjdfbn76hu2appaoyiwj3pjd\",\"timeUpdated\":\"1799130836883\"},\"tags\":{\"note\":\"a \\\"zero\\\" \\u0000 é\"}},\"allConsumerGroups\":[{\"id\":19,\"name\":\"primary\",\"primary\":true,\"deadLettersOf\":null,\"definition\":{\"enabled\":true,\"filter\":null,\"maxReceiveCount\":null,\"attributes\":{},\"tags\":{}},\"createdAt\":1799130836883,\"modifiedAt\":1799130836883}],\"createdAt\":1799130836883,\"modifiedAt\":1799130836883,\"version\":1799130832786}"}', NULL, NULL, NULL, '2027-01-05 06:33:56.883+00', '2027-01-05 06:33:56.883+00'),
	('ocid1.queueworkrequest.oc1.local.faiipkp2tl5seg74o7ucp2xkewqo3xamlxyzyjdfbn76hu2appaoyiwj3pjd', 'OCI', 'oc1', 'CREATE_QUEUE', 'shop', '{"resource": "ocid1.queue.oc1.local.ppnrksxaq4t5hfsrdevfe2txkzibtmnwtjvkfus74rb5bqoenleedh45w2tw"}', 'CREATE_QUEUE ', 'deleted', '', '2027-01-05 06:33:56.883+00', '2027-01-05 06:33:56.883+00');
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
CREATE INDEX delivery_message_group ON public.delivery USING btree (((consumer_group_id + 0)), bucket, ((visible_at / 60000)), message_group_hash, visible_at, id) WHERE (message_group_hash IS NOT NULL);
CREATE INDEX delivery_received ON public.delivery USING btree (consumer_group_id, receive_count, visible_at) WHERE ((receive_count > 0) AND ((bucket >= 0) OR (channel IS NOT NULL)));
CREATE INDEX delivery_released ON public.delivery USING btree (((consumer_group_id + 0)), bucket, visible_at) WHERE ((receive_count > 0) AND (visible_at <= sent_at));
CREATE INDEX delivery_shared ON public.delivery USING btree (id, queue_id) WHERE (body IS NULL);
CREATE INDEX fifo_deduplication_expiry ON public.fifo_deduplication USING btree (expires_at);
CREATE INDEX fifo_message_group_empty ON public.fifo_message_group USING btree (consumer_group_id, ready_at) WHERE (ready_at >= '9000000000000000000'::bigint);
CREATE INDEX fifo_message_group_ready ON public.fifo_message_group USING btree (consumer_group_id, ready_at, first_sequence) WHERE (ready_at < '9000000000000000000'::bigint);
CREATE INDEX fifo_message_group_seen ON public.fifo_message_group USING btree (consumer_group_id, ready_at, first_sequence) WHERE ((ready_at < '9000000000000000000'::bigint) AND (last_sequence >= first_sequence));
CREATE INDEX flyway_schema_history_s_idx ON public.flyway_schema_history USING btree (success);
CREATE UNIQUE INDEX move_task_active ON public.move_task USING btree (queue_id) WHERE (status = ANY (ARRAY['RUNNING'::text, 'CANCELLING'::text]));
CREATE INDEX move_task_latest ON public.move_task USING btree (queue_id, started_at DESC);
CREATE INDEX push_due ON public.push USING btree (topic_id, subscription_id, due_at, publication_id);
CREATE INDEX queue_account ON public.queue USING btree (account);
CREATE INDEX receive_attempt_expiry ON public.receive_attempt USING btree (expires_at);
CREATE INDEX subscription_expiry ON public.subscription USING btree (expires_at) WHERE (expires_at IS NOT NULL);
CREATE INDEX topic_deduplication_expiry ON public.topic_deduplication USING btree (topic_id, expires_at) WHERE (expires_at > 0);
CREATE INDEX work_request_accepted ON public.work_request USING btree (provider, accepted_at);
CREATE UNIQUE INDEX work_request_retry ON public.work_request USING btree (provider, retry_scope, retry_token);
CREATE TRIGGER consumer_group_id_is_new BEFORE INSERT OR UPDATE OF consumer_group_id ON public.consumer_group FOR EACH ROW EXECUTE FUNCTION public.reject_discarded_consumer_group_id();
ALTER TABLE ONLY public.bulk_message
    ADD CONSTRAINT bulk_message_task_id_fkey FOREIGN KEY (task_id) REFERENCES public.bulk_task(id) ON DELETE CASCADE;
ALTER TABLE ONLY public.bulk_task
    ADD CONSTRAINT bulk_task_queue_id_fkey FOREIGN KEY (queue_id) REFERENCES public.queue(id) ON DELETE CASCADE;
ALTER TABLE ONLY public.consumer_group
    ADD CONSTRAINT consumer_group_queue_id_fkey FOREIGN KEY (queue_id) REFERENCES public.queue(id) ON DELETE CASCADE;
ALTER TABLE ONLY public.subscription
    ADD CONSTRAINT subscription_topic_id_fkey FOREIGN KEY (topic_id) REFERENCES public.topic(id) ON DELETE CASCADE;
