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
	('oc1', 5807, 1799130876922),
	('000000000000', 5829, 1799130876956),
	('1234567890123456', 5823, 1799130876968);
INSERT INTO public.active_consumer_group VALUES
	(1, 1799130869240, 1),
	(2, 1799130869791, 2),
	(3, 1799130870908, 3),
	(4, 1799130870937, 4),
	(5, 1799130871292, 5),
	(6, 1799130871325, 6),
	(7, 1799130871568, 7),
	(8, 1799130871590, 8),
	(9, 1799130872457, 9),
	(11, 1799130874086, 12),
	(11, 1799130874086, 13),
	(10, 1799130874284, 10),
	(10, 1799130874284, 11),
	(10, 1799130874284, 14),
	(10, 1799130874284, 15),
	(12, 1799130875008, 16),
	(12, 1799130875008, 17),
	(14, 1799130875624, 20),
	(15, 1799130875686, 21),
	(16, 1799130875745, 22),
	(17, 1799130875994, 23),
	(18, 1799130876040, 24);
INSERT INTO public.bulk_message VALUES
	('67ccd19a-81ad-48d0-9943-ba01e68ec8d0', 0, '{-1,-1,-1}', '{1799130876956,1799130876956,1799130876956}', '{928174628617064448,928174628562538496,928174628461875200}', '{0,0,0}', '{"","",""}');
INSERT INTO public.bulk_task VALUES
	('67ccd19a-81ad-48d0-9943-ba01e68ec8d0', 17, 'AWS', '000000000000', 'us-east-1', 'bulk-dead', 'primary', 'REDRIVE', 1, 'RUNNING', '2027-01-05 06:34:36.436+00', '2027-01-05 06:34:36.65+00', 3, 1, 0, 0);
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
	(1, 1799130876796, 0);
INSERT INTO public.cluster VALUES
	(1, 1, '\x9338df96705908f20758487927df3a2eb621ba759a9b92df0bfad81c030b539e');
INSERT INTO public.cluster_secret VALUES
	('push-key-2048', '\x308209e00201033082098a06092a864886f70d010701a082097b0482097730820973308205aa06092a864886f70d010701a082059b04820597308205933082058f060b2a864886f70d010c0a0102a08205403082053c306606092a864886f70d01050d3059303806092a864886f70d01050c302b0414600b52a042a9cca6286d94e5c8dc121f981d037502022710020120300c06082a864886f70d02090500301d060960864801650304012a0410c81858d551d0a7543a8f56fa4ed5f9c8048204d077e27700e54d7be4d7351f3028ee79d237ed2507700e40c59ce7035115a8561cfd82d2bfac75037d49db1db02c19497cce04ae32e335f8633c2260349935f099db58c41e505b40e4b3b9b941605af684d69efaa1207b80f1953aa7fcb59c3b59e6ef7be6be62f12075a057641a3fb129840981fabc99add88676c7ec44143c7c99b418ca66e96ebbcaaaac07923c79f8dd3f000907b8324e8b00a14cb9880b41f7f3c5460cb7a0e76f8ab48777906f3d5f1c0441f081810ad4174b1a8ff03cd22ecf091e5cec332d008be30401114cb69e846a0c23c6b623fd45fbd4737deb59e67c3f8fb254de3c7593216668da83519c1dcab7b6f0b16bc67f90188ed2face4e99578d64dd3c7b746a070ac74950dd00c92c66296ff3f24d4808cde9dd36758c560414ef5f3d51f0dcfed158a4de98cf2736074726f5a64ee1ff1c402319e4766c36560d2c79fc880f3e294d6ec3bd67d8ad171974173fdcfcf9e9eac54988ced8d0ed1ef8188ee3a5799d396287f0d1919eddad5d8eb9de7049fc03c867d9ebeabbed7d0684e162b93f5a58bf21cec0a26a9a22cf81e86f12d231636a528081690b4cb7ec94aa8337f23ad5b172029bcf8fc6b52d3c0ad6c8078059b0063499e0ab89be253194ff75d5a889b6ef8cb9525469fcbff2a5d7d20af08f71b46795d36331e077c1276346e20dbb98168f167bd9781b8d5a295c846c3b2898cda0fe55bc4c0dae6f041c0ee56c6d10385bd927384244a79ed18db720ed7236b92daf35724a2315a61121f90e8a252cc9b1a4c40bc368294c727ba620c8cba43c27f105d4f6988755f04dd826609b7c6b4411d0e1e44f11f611c3d29b8cdea27dd2df9db46c0e3dbbdf726b6348838d3a636f155a0d18eec5209c0dfc34dd4d166499e293e2fd443a98528ab45bf30d5ce773f6e81458f121a4a278c16499227f6a19aec40fb4dcff5adbd542139a6a13140cbef41a420c8c30dd9561a1ffd58feecfa4f5c7f92315141f70585748f3ab62d474bf788ba5458fe5410fd079bec42abf6f5f7c85e47583e2b7cd9d8654c47d438bcbdb01c0148e1d49b7baa80718aa1fcc22490405dc4bcfbd5b11b00a5aec725145ecc6d3d568cfe82c91e63e0903c5d95d89f9576f51167c5aa16f1c8279c098a0e0f69c5fa8fb6f52db2df7ead22d63ff22ac11d8312fae0a49872b81dd254e2bd52da3c2df14931a54b3ecac2a99e2fb2bc0fa7d77481ca43f8e6222196367df706e6a052871a0e1be09426cd941487aa11ca159871d197dac368ba181a75d1d78d27f5c653ad6f8481d9d3e1938380509e14786ff80df17d995022816fe7521af7e4dc89b740003e676907718aca3e0cdfdba4973da54e8d9659e0c8e5fdff67838ff2a6083bbefaafe5e09c420b4f8a9efb745c1511b0ecb1df8edfdcaa95c98249121adde0250ed59f66b461321ecd735b2686a970a1c12014fa8256e0507d3f4dc92ea67f86597bc3460e6538286b3fc462f9856992a8906787fffbe6e79cb41bb9d3c8db6dca5a2218f046f04c89d3ed97c7ca82339d48bdcdcd58765185e2c2cc2c3739b99cf93dc8baf4965f24e7b2f7a8b68428292bc1f8ac867c53e9ee3d3183c191d32dbdd3c1fbb0ae9949d0735f88707ff0c501c395b1d46468490dfc825ad947389bfd7f0f9bc6aa51531c87abac002d82d5ca2f5d15f14d71fc3b16d96f3e0ffa0f77661d1fef3c3a787b7d3d09cbffc937491e063da313c301706092a864886f70d010914310a1e080070007500730068302106092a864886f70d0109153114041254696d652031373939313330383639353435308203c106092a864886f70d010706a08203b2308203ae020100308203a706092a864886f70d010701306606092a864886f70d01050d3059303806092a864886f70d01050c302b04141961e7b846ef7a0bb170a10d1918d5f91fe3286f02022710020120300c06082a864886f70d02090500301d060960864801650304012a041067a20de2cb0989344813024b3d3b4abd80820330950d715459c2ffc2008c6f6009337bc7771f4c150818454121ecfdb243f323df7929874fd5b418dceb5fbf8b584ee78f7f72f23159de275b99951613eb1cc16709110fb3d876718f15cfd04abc7fd9adb4ce845db14106e73110375d3b19c402d04a030a600eea68583ffc013991a791a2d109d93997fc4e3700dbc18da107a0cad04a7844e744550d63e6df4f314368d0290232510f27b9f84d28a20adfbff145ddcc3f4538eed5cd1f8008d0cc7ed2f141e56a93f6135767e57308515502222605f80d8203fbc42d0b0e9b0d798cb8e902c40000638763800e55cb7009ab6f03914883eab3e2bede26bdf3870608e9043a0c44b13fb69647098f04f30e1800610f6105798abd00aac2c36b07ca1abdfe74ee77902193f3f3d6dadc4c393c586839c5f4d923adf831aba0826972e9b5bc527b506ae33fc2a2cbd98e841178b19e02721fa37f38fdd12bc5afad0b1e33af2f56347d16d2d2c93308d94b8b8b305844fdfb85e95a7a5f69bfc20bd1f74f5e2034b576560cfeb55d86653e6f64d9474085de2c780854ee5d75e17c20df2efe12fc1333f5fdf7f2088f31052dd7438f5d8d331b92ab463578d2aa0a7b32a0c08e5483a80683d420b13235d1c7309959bd21df99eb3d519bb4967cea9125d2a3144a8848fce3aa1b23ff25b50b42b9b6a7c35b95f145c7b1be23b8aa4f220acd56c13da9e1595024d20ad3dab7a9f10baa60b10e453809a610fb466b70847752c3b1fb6cbd55d2a92a71ead975ccb41c2ec2e9f7d32b0e477faffcd5a5e54b43ae4c52a0d745ba426913f9162cf523ef3dfdf48b1279cc4a8a48f439bf43d45e0a6d7d439a372689fea31079a6ae6a854c7830a657db0f93167435826d4a2ea79a08b7964dbb16fd8117d26c6aaa9054d0a70e35b76d99ed34feafdab87937607cfc2f3084d3d17d77c0dc07b0492577af1fa66bff120f885fa144c5a16dfc06d66c1af35b2adc776e6bc92bc38b7efbe569ad562e4149be79df020c689aa19dedb24e94398b62c734830afc7e45182b1eee481c99e47a9bdf266d31063248218e5d35a8fda7e40d13f2e886d728cbe70795574699a94fb87af926ff4bdad6953e6d188b71bd78dd736faed7c4aefeca45f3f5e58f7b97388752dd1472a3ba304d3031300d06096086480165030402010500042062f1c798d13c6305f4eff1b4ae8ba069689908fcbe1d2669244134e5714aa1d80414600dc42510dd35d569b325649d08d4ad7bc240f002022710');
INSERT INTO public.consumer_group VALUES
	(1, 1, 'primary', NULL, true, NULL, NULL, '{}', '{}', '2027-01-05 06:34:28.968+00', '2027-01-05 06:34:28.968+00'),
	(2, 2, 'primary', NULL, true, NULL, NULL, '{}', '{}', '2027-01-05 06:34:28.968+00', '2027-01-05 06:34:28.968+00'),
	(3, 3, 'primary', NULL, true, NULL, NULL, '{}', '{}', '2027-01-05 06:34:32.968+00', '2027-01-05 06:34:32.968+00'),
	(4, 4, 'primary', NULL, true, NULL, NULL, '{}', '{}', '2027-01-05 06:34:32.968+00', '2027-01-05 06:34:32.968+00'),
	(5, 5, 'primary', NULL, true, NULL, NULL, '{}', '{}', '2027-01-05 06:34:36.956+00', '2027-01-05 06:34:36.956+00'),
	(6, 6, 'primary', NULL, true, NULL, NULL, '{}', '{}', '2027-01-05 06:34:36.956+00', '2027-01-05 06:34:36.956+00'),
	(7, 7, 'primary', NULL, true, NULL, NULL, '{}', '{}', '2027-01-05 06:34:36.956+00', '2027-01-05 06:34:36.956+00'),
	(8, 8, 'primary', NULL, true, NULL, NULL, '{}', '{}', '2027-01-05 06:34:36.956+00', '2027-01-05 06:34:36.956+00'),
	(9, 9, 'primary', NULL, true, NULL, NULL, '{}', '{}', '2027-01-05 06:34:36.956+00', '2027-01-05 06:34:36.956+00'),
	(10, 10, 'primary', NULL, true, NULL, NULL, '{"etag": "50f05f3b-f48d-4681-b6f9-6d85aa3ac605", "createdBy": "ocid1.queueworkrequest.oc1.local.mbzogcvubgt4cwy22rua4xswxepyzolmrsk3jrkzn4whny53xp3y3pjd3yfd", "lifecycle": "CREATING 0", "displayName": "Primary Consumer Group", "timeCreated": "1799130876922", "timeUpdated": "1799130876922"}', '{}', '2027-01-05 06:34:36.922+00', '2027-01-05 06:34:36.922+00'),
	(11, 10, 'primary-dlq', 'primary', false, NULL, NULL, '{}', '{}', '2027-01-05 06:34:36.922+00', '2027-01-05 06:34:36.922+00'),
	(12, 11, 'primary', NULL, true, NULL, NULL, '{}', '{}', '2027-01-05 06:34:36.922+00', '2027-01-05 06:34:36.922+00'),
	(13, 11, 'primary-dlq', 'primary', false, NULL, NULL, '{}', '{}', '2027-01-05 06:34:36.922+00', '2027-01-05 06:34:36.922+00'),
	(14, 10, 'pdwcdrw7mjbbquvfs3cih5jz5bbl23hr7yigg2rydedbmcgxofwrolqtxp52-dlq', 'pdwcdrw7mjbbquvfs3cih5jz5bbl23hr7yigg2rydedbmcgxofwrolqtxp52', false, NULL, NULL, '{}', '{}', '2027-01-05 06:34:36.922+00', '2027-01-05 06:34:36.922+00'),
	(15, 10, 'pdwcdrw7mjbbquvfs3cih5jz5bbl23hr7yigg2rydedbmcgxofwrolqtxp52', NULL, true, ':kind = "order"', NULL, '{"etag": "01f90d3c-17ad-4fac-870a-b27348069d28", "createdBy": "ocid1.queueworkrequest.oc1.local.j7rv42g4g3vba4fsimr7xswgfr3yltttc4e44ksczwbgszdf5ww2feaa3ibn", "lifecycle": "CREATING 0", "displayName": "review", "timeCreated": "1799130876922", "timeUpdated": "1799130876922"}', '{}', '2027-01-05 06:34:36.922+00', '2027-01-05 06:34:36.922+00'),
	(16, 12, 'primary-dlq', 'primary', false, NULL, NULL, '{}', '{}', '2027-01-05 06:34:36.922+00', '2027-01-05 06:34:36.922+00'),
	(17, 12, 'primary', NULL, true, NULL, NULL, '{}', '{}', '2027-01-05 06:34:36.922+00', '2027-01-05 06:34:36.922+00'),
	(20, 14, 'primary', NULL, true, NULL, NULL, '{}', '{}', '2027-01-05 06:34:35.624+00', '2027-01-05 06:34:35.624+00'),
	(21, 15, 'primary', NULL, true, NULL, NULL, '{}', '{}', '2027-01-05 06:34:36.956+00', '2027-01-05 06:34:36.956+00'),
	(22, 16, 'primary', NULL, true, NULL, NULL, '{}', '{}', '2027-01-05 06:34:36.956+00', '2027-01-05 06:34:36.956+00'),
	(23, 17, 'primary', NULL, true, NULL, NULL, '{}', '{}', '2027-01-05 06:34:36.956+00', '2027-01-05 06:34:36.956+00'),
	(24, 18, 'primary', NULL, true, NULL, NULL, '{}', '{}', '2027-01-05 06:34:36.956+00', '2027-01-05 06:34:36.956+00');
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
	(1799130872968, 928174605992988672, 1799130868968, NULL, 1, 8, 0, 0, 'mails-normal', NULL, '\x0200000000000200000000000c444c51536f7572636541726e000000356163733a6d6e733a636e2d6c6f63616c3a313233343536373839303132333435363a7175657565732f6d61696c732d6e6f726d616c00000012444c514f726967696e4d6573736167654964000000203043323044394532313039334442324632353933434232463030433135303030', '\x64656164', NULL, 1),
	(1799131472968, 928174606383058944, 1799130872968, 1799130872968, 2, 8, 1, 0, NULL, NULL, NULL, '\x64656c65746564', NULL, 2),
	(1799131472968, 928174606504693760, 1799130872968, 1799130872968, 2, 8, 1, 0, NULL, NULL, NULL, '\x657874656e646564', NULL, 2),
	(1799130872968, 928174606626328576, 1799130872968, NULL, 2, 16, 0, 0, NULL, NULL, NULL, '\x6c6f77', NULL, 2),
	(1799130872968, 928174606680854528, 1799130872968, NULL, 2, 1, 0, 0, NULL, NULL, NULL, '\x68696768', NULL, 2),
	(1799131172968, 928174606735380480, 1799130872968, NULL, 2, 8, 0, 0, NULL, NULL, NULL, '\x64656c61796564', NULL, 2),
	(1799130876956, 928174608715091968, 1799130876956, 1799130876956, 5, -1, 2, 2, 'orders', NULL, '\x0200000015000000020001000000046b696e6400000006537472696e670000000b6e61c3af766520f09f9982000000037261770000000642696e61727900000003000102', '\x64656164', NULL, 5),
	(1799131476956, 928174609134522368, 1799130876956, 1799130876956, 6, -1, 1, 0, NULL, NULL, '\x0200000015000000020001000000046b696e6400000006537472696e670000000b6e61c3af766520f09f9982000000037261770000000642696e61727900000003000102', '\x64656c65746564', NULL, 6),
	(1799131476956, 928174609193242624, 1799130876956, 1799130876956, 6, -1, 1, 0, NULL, NULL, '\x0200000015000000020001000000046b696e6400000006537472696e670000000b6e61c3af766520f09f9982000000037261770000000642696e61727900000003000102', '\x72656c6561736564', NULL, 6),
	(1799131476956, 928174609243574272, 1799130876956, 1799130876956, 6, -1, 1, 0, NULL, NULL, '\x0200000015000000020001000000046b696e6400000006537472696e670000000b6e61c3af766520f09f9982000000037261770000000642696e61727900000003000102', '\x74696d65642d6f7574', NULL, 6),
	(1799130876956, 928174609327460352, 1799130876956, NULL, 6, 0, 0, 0, NULL, NULL, '\x0200000015000000020001000000046b696e6400000006537472696e670000000b6e61c3af766520f09f9982000000037261770000000642696e61727900000003000102', '\x6669727374', NULL, 6),
	(1799130876956, 928174609390374912, 1799130876956, NULL, 6, 0, 0, 0, NULL, NULL, '\x0200000015000000020001000000046b696e6400000006537472696e670000000b6e61c3af766520f09f9982000000037261770000000642696e61727900000003000102', '\x7365636f6e64', NULL, 6),
	(1799130876956, 928174609432317952, 1799130876956, NULL, 6, 0, 0, 0, NULL, NULL, '\x0200000015000000020001000000046b696e6400000006537472696e670000000b6e61c3af766520f09f9982000000037261770000000642696e61727900000003000102', '\x7468697264', NULL, 6),
	(1799131176956, 928174609491038208, 1799130876956, NULL, 6, 0, 0, 0, NULL, NULL, NULL, '\x64656c61796564', NULL, 6),
	(1799130876922, 928174621570633728, 1799130876922, NULL, 15, 681813480, 0, 0, NULL, 'dead', NULL, NULL, NULL, 10),
	(1799130876922, 928174621725822976, 1799130876922, NULL, 15, 293991293, 0, 0, NULL, 'deleted', NULL, NULL, NULL, 10),
	(1799130876922, 928174621864235008, 1799130876922, NULL, 15, -761352685, 0, 0, NULL, 'released', NULL, NULL, NULL, 10),
	(1799130876922, 928174621990064128, 1799130876922, NULL, 15, -1968959595, 0, 0, NULL, 'timed-out', NULL, NULL, NULL, 10),
	(1799130876922, 928174621570633728, 1799130876922, 1799130876922, 11, 681813480, 2, 2, NULL, 'dead', NULL, NULL, NULL, 10),
	(1799131476922, 928174621725822976, 1799130876922, 1799130876922, 10, 293991293, 1, 0, NULL, 'deleted', NULL, NULL, NULL, 10),
	(1799131476922, 928174621864235008, 1799130876922, 1799130876922, 10, -761352685, 1, 0, NULL, 'released', NULL, NULL, NULL, 10),
	(1799131476922, 928174621990064128, 1799130876922, 1799130876922, 10, -1968959595, 1, 0, NULL, 'timed-out', NULL, NULL, NULL, 10),
	(1799130876922, 928174622560489472, 1799130876922, NULL, 10, -1968959595, 0, 0, NULL, 'timed-out', NULL, NULL, NULL, 10),
	(1799130876922, 928174622560489472, 1799130876922, NULL, 15, -1968959595, 0, 0, NULL, 'timed-out', NULL, NULL, NULL, 10),
	(1799130876922, 928174622619209728, 1799130876922, NULL, 10, -1968959595, 0, 0, NULL, 'timed-out', NULL, NULL, NULL, 10),
	(1799130876922, 928174622619209728, 1799130876922, NULL, 15, -1968959595, 0, 0, NULL, 'timed-out', NULL, NULL, NULL, 10),
	(1799130876956, 928174628461875200, 1799130876956, 1799130876956, 23, -1, 1, 1, 'bulk', NULL, NULL, '\x30', NULL, 17),
	(1799130876956, 928174628562538496, 1799130876956, 1799130876956, 23, -1, 1, 1, 'bulk', NULL, NULL, '\x31', NULL, 17),
	(1799130876956, 928174627341996032, 1799130876956, 1799130876956, 21, -1, 1, 1, 'moved', NULL, NULL, '\x31', NULL, 15),
	(1799130876956, 928174627379744768, 1799130876956, 1799130876956, 21, -1, 1, 1, 'moved', NULL, NULL, '\x32', NULL, 15),
	(1799130876956, 928174630823268352, 1799130876956, NULL, 24, 0, 0, 0, NULL, NULL, NULL, '\x32', NULL, 18),
	(1799130876956, 928174630978457600, 1799130876956, NULL, 22, 0, 0, 0, NULL, NULL, NULL, '\x30', NULL, 16);
INSERT INTO public.discarded_consumer_group VALUES
	(19, 13, 1799130875274),
	(18, 13, 1799130875274);
INSERT INTO public.event_source_mapping VALUES
	('8124c5f7-3bc8-40b5-bc03-4a39fdf6497c', '000000000000', 'us-east-1', 'orders', 'billing', false, 5, 0, true, '{"{\"body\":{\"kind\":[\"order\"]}}"}', NULL, '{}', '{"team": "shop"}', false, '2027-01-05 06:34:36.956+00');
INSERT INTO public.fifo_deduplication VALUES
	(1799131176956, 928174610019520512, 928174610019520512, 8, '', 'dead', 8),
	(1799131176956, 928174611294588928, 928174611294588928, 8, '', 'deleted', 8),
	(1799131176956, 928174611558830080, 928174611558830080, 8, '', 'released', 8),
	(1799131176956, 928174611793711104, 928174611793711104, 8, '', 'timed-out', 8),
	(1799131176956, 928174611982454784, 928174611982454784, 8, '', 'first', 8),
	(1799131176956, 928174612108283904, 928174612108283904, 8, '', 'second', 8),
	(1799131176956, 928174612221530112, 928174612221530112, 8, '', 'third', 8),
	(1799134476922, 928174622774398976, 906420530053120, 12, 'dead', '28a3a5e81d1e89f0efc70b63bf717b921373fc7fac70bc1b7e4d466799c0c6b0', 11),
	(1799134476922, 928174622866673664, 906420530143232, 12, 'deleted', '1185f37d33b0f89e331f101a51bb8e51165c7efda15950b86a3ebcbb363f898e', 11),
	(1799134476922, 928174622933782528, 906420530208768, 12, 'released', 'd29eae1372c396247daf62745d10c3513eb46f9f232b4527e0f5298e5dca5cd0', 11),
	(1799134476922, 928174622984114176, 906420530257920, 12, 'timed-out', '8aa40f95b4ddf4bbccb232cf2b1f7c219c06cd324e2fe4455a481fb5f76c8e68', 11),
	(1799134476922, 928174623772643328, 906420531027968, 12, 'timed-out', 'a7937b64b8caa58f03721bb6bacf5c78cb235febe0e70b1b84cd99541461a08e', 11),
	(1799134476922, 928174623814586368, 906420531068928, 12, 'timed-out', '16367aacb67a4a017c8da8ab95682ccb390863780f7114dda0a0e0c55644c7c4', 11);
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
	(928174607901396992, 1799130876968, 928174607901396992, 1799130872968, NULL, 3, 0, 0, 'dead', 'mails-fifo', '\x02000000000003000000000012444c514f726967696e4d65737361676549640000002036343630443945333039433337423430323430333642343036383831353030300000000c444c51536f7572636541726e000000336163733a6d6e733a636e2d6c6f63616c3a313233343536373839303132333435363a7175657565732f6d61696c732d6669666f0000000e4d65737361676547726f757049640000000464656164', '\x64656164', 3),
	(928174608031420416, 1799131476968, 928174608031420416, 1799130876968, 1799130876968, 4, 1, 0, 'deleted', NULL, '\x0200000000000100000000000e4d65737361676547726f757049640000000764656c65746564', '\x64656c65746564', 4),
	(928174608123695104, 1799131476968, 928174608123695104, 1799130876968, 1799130876968, 4, 1, 0, 'extended', NULL, '\x0200000000000100000000000e4d65737361676547726f7570496400000008657874656e646564', '\x657874656e646564', 4),
	(928174608190803968, 1799130876968, 928174608190803968, 1799130876968, NULL, 4, 0, 0, 'low', NULL, '\x0200000000000100000000000e4d65737361676547726f75704964000000036c6f77', '\x6c6f77', 4),
	(928174608228552704, 1799130876968, 928174608228552704, 1799130876968, NULL, 4, 0, 0, 'high', NULL, '\x0200000000000100000000000e4d65737361676547726f757049640000000468696768', '\x68696768', 4),
	(928174608278884352, 1799130876968, 928174608278884352, 1799130876968, NULL, 4, 0, 0, 'delayed', NULL, '\x0200000000000100000000000e4d65737361676547726f757049640000000764656c61796564', '\x64656c61796564', 4),
	(928174610019520512, 1799130876956, 928174610019520512, 1799130876956, 1799130876956, 7, 2, 2, 'dead', 'orders.fifo', '\x0200000015000100020001000000164d65737361676544656475706c69636174696f6e49640000000464656164000000046b696e6400000006537472696e670000000b6e61c3af766520f09f9982000000037261770000000642696e61727900000003000102', '\x64656164', 7),
	(928174611294588928, 1799131476956, 928174611294588928, 1799130876956, 1799130876956, 8, 1, 0, 'deleted', NULL, '\x0200000015000100020001000000164d65737361676544656475706c69636174696f6e49640000000764656c65746564000000046b696e6400000006537472696e670000000b6e61c3af766520f09f9982000000037261770000000642696e61727900000003000102', '\x64656c65746564', 8),
	(928174611558830080, 1799131476956, 928174611558830080, 1799130876956, 1799130876956, 8, 1, 0, 'released', NULL, '\x0200000015000100020001000000164d65737361676544656475706c69636174696f6e49640000000872656c6561736564000000046b696e6400000006537472696e670000000b6e61c3af766520f09f9982000000037261770000000642696e61727900000003000102', '\x72656c6561736564', 8),
	(928174611793711104, 1799131476956, 928174611793711104, 1799130876956, 1799130876956, 8, 1, 0, 'timed-out', NULL, '\x0200000015000100020001000000164d65737361676544656475706c69636174696f6e49640000000974696d65642d6f7574000000046b696e6400000006537472696e670000000b6e61c3af766520f09f9982000000037261770000000642696e61727900000003000102', '\x74696d65642d6f7574', 8),
	(928174611982454784, 1799130876956, 928174611982454784, 1799130876956, NULL, 8, 0, 0, 'timed-out', NULL, '\x0200000015000100020001000000164d65737361676544656475706c69636174696f6e4964000000056669727374000000046b696e6400000006537472696e670000000b6e61c3af766520f09f9982000000037261770000000642696e61727900000003000102', '\x6669727374', 8),
	(928174612108283904, 1799130876956, 928174612108283904, 1799130876956, NULL, 8, 0, 0, 'timed-out', NULL, '\x0200000015000100020001000000164d65737361676544656475706c69636174696f6e4964000000067365636f6e64000000046b696e6400000006537472696e670000000b6e61c3af766520f09f9982000000037261770000000642696e61727900000003000102', '\x7365636f6e64', 8),
	(928174612221530112, 1799130876956, 928174612221530112, 1799130876956, NULL, 8, 0, 0, 'timed-out', NULL, '\x0200000015000100020001000000164d65737361676544656475706c69636174696f6e4964000000057468697264000000046b696e6400000006537472696e670000000b6e61c3af766520f09f9982000000037261770000000642696e61727900000003000102', '\x7468697264', 8),
	(906420530053120, 1799130876922, 928174622774398976, 1799130876922, 1799130876922, 13, 2, 2, 'dead', NULL, '\x02000000090000000100000000046b696e6400000000000000056f72646572', '\x64656164', 11),
	(906420530143232, 1799131476922, 928174622866673664, 1799130876922, 1799130876922, 12, 1, 0, 'deleted', NULL, '\x02000000090000000100000000046b696e6400000000000000056f72646572', '\x64656c65746564', 11),
	(906420530208768, 1799131476922, 928174622933782528, 1799130876922, 1799130876922, 12, 1, 0, 'released', NULL, '\x02000000090000000100000000046b696e6400000000000000056f72646572', '\x72656c6561736564', 11),
	(906420530257920, 1799131476922, 928174622984114176, 1799130876922, 1799130876922, 12, 1, 0, 'timed-out', NULL, '\x02000000090000000100000000046b696e6400000000000000056f72646572', '\x74696d65642d6f7574', 11),
	(906420531027968, 1799130876922, 928174623772643328, 1799130876922, NULL, 12, 0, 0, 'timed-out', NULL, '\x02000000090000000100000000046b696e6400000000000000056f72646572', '\x6669727374', 11),
	(906420531068928, 1799130876922, 928174623814586368, 1799130876922, NULL, 12, 0, 0, 'timed-out', NULL, '\x02000000090000000100000000046b696e6400000000000000056f72646572', '\x7365636f6e64', 11);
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
	(928174607901396992, 1799130876968, 928174607901396992, 0, NULL, 3, 'dead', 3),
	(928174607033176069, 9000001799130876968, 928174607033176064, 928174607033176064, NULL, 4, 'dead', 4),
	(928174608031420417, 1799131476968, 928174608031420416, 928174608031420416, NULL, 4, 'deleted', 4),
	(928174608123695105, 1799131476968, 928174608123695104, 928174608123695104, NULL, 4, 'extended', 4),
	(928174608190803968, 1799130876968, 928174608190803968, 0, NULL, 4, 'low', 4),
	(928174608228552704, 1799130876968, 928174608228552704, 0, NULL, 4, 'high', 4),
	(928174608278884352, 1799130876968, 928174608278884352, 0, NULL, 4, 'delayed', 4),
	(928174610019520512, 1799130876956, 928174610019520512, 0, NULL, 7, 'dead', 7),
	(928174610019520518, 9000001799130876956, 928174610019520512, 928174610019520512, NULL, 8, 'dead', 8),
	(928174611294588929, 1799131476956, 928174611294588928, 928174611294588928, NULL, 8, 'deleted', 8),
	(928174611558830081, 1799131476956, 928174611558830080, 928174611558830080, NULL, 8, 'released', 8),
	(928174611793711105, 1799131476956, 928174611793711104, 928174611793711104, NULL, 8, 'timed-out', 8),
	(906420530053120, 1799130876922, 906420530053120, 0, NULL, 13, 'dead', 11),
	(906420530053126, 9000001799130876922, 906420530053120, 906420530053120, NULL, 12, 'dead', 11),
	(906420530143233, 1799131476922, 906420530143232, 906420530143232, 1799131476922, 12, 'deleted', 11),
	(906420530208769, 1799131476922, 906420530208768, 906420530208768, 1799131476922, 12, 'released', 11),
	(906420530257921, 1799131476922, 906420530257920, 906420530257920, 1799131476922, 12, 'timed-out', 11);
INSERT INTO public.flyway_schema_history VALUES
	(1, '1', 'baseline', 'SQL', 'V1__baseline.sql', -1025096063, 'postgres', '2027-01-05 06:34:18.569734', 115, true),
	(2, NULL, 'distribute', 'SQL', 'R__distribute.sql', -1828202478, 'postgres', '2027-01-05 06:34:18.569734', 1, true);
INSERT INTO public.move_task VALUES
	('aaaa8d5b-6f8d-4586-844e-3e1357aa80ca', 15, 'AWS', '000000000000', 'us-east-1', 'moved-dead', NULL, 1, 'RUNNING', NULL, '2027-01-05 06:34:36.956+00', 1, 3, '', 1799130876956, 928174627341996031);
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
	(928174608715091968, 1799130876956, 6, -1, 6),
	(928174621570633728, 1799130876922, 10, 681813480, 10);
INSERT INTO public.payload VALUES
	(10, 928174621570633728, '\x02000000090000000100000000046b696e6400000000000000056f72646572', '\x64656164'),
	(10, 928174621725822976, '\x02000000090000000100000000046b696e6400000000000000056f72646572', '\x64656c65746564'),
	(10, 928174621864235008, '\x02000000090000000100000000046b696e6400000000000000056f72646572', '\x72656c6561736564'),
	(10, 928174621990064128, '\x02000000090000000100000000046b696e6400000000000000056f72646572', '\x74696d65642d6f7574'),
	(10, 928174622560489472, '\x02000000090000000100000000046b696e6400000000000000056f72646572', '\x6669727374'),
	(10, 928174622619209728, '\x02000000090000000100000000046b696e6400000000000000056f72646572', '\x7365636f6e64');
INSERT INTO public.publication VALUES
	(1, 928174616650715136, 1799130876956, 1799217276956, NULL, 'http://server.invalid', NULL, '\x70656e64696e6720534e532070757368', false),
	(3, 928174625815269376, 1799130876968, 1799217276968, 'urgent', 'http://server.invalid', NULL, '\x70656e64696e67204d4e532070757368', false);
INSERT INTO public.push VALUES
	(1, 928174616650715136, 2, 1799130896956, 1, 0),
	(3, 928174625815269376, 3, 1799130890968, 1, 0);
INSERT INTO public.queue VALUES
	(1, 'ALIBABA', '1234567890123456', 'cn-local', 'failed-normal', 'STANDARD', 0, 30000, 345600000, 0, 65536, NULL, NULL, 'QUEUE', 300000, 'PRIORITY', '{"LoggingEnabled": "False"}', '{}', '2027-01-05 06:34:28.968+00', '2027-01-05 06:34:28.968+00', 1799130869240),
	(2, 'ALIBABA', '1234567890123456', 'cn-local', 'mails-normal', 'STANDARD', 0, 600000, 345600000, 0, 65536, 'failed-normal', 2, 'QUEUE', 300000, 'PRIORITY', '{"LoggingEnabled": "False"}', '{"team": "shop"}', '2027-01-05 06:34:28.968+00', '2027-01-05 06:34:28.968+00', 1799130869791),
	(3, 'ALIBABA', '1234567890123456', 'cn-local', 'failed-fifo', 'FIFO', 0, 30000, 345600000, 0, 65536, NULL, NULL, 'QUEUE', 300000, 'PRIORITY', '{"LoggingEnabled": "False"}', '{}', '2027-01-05 06:34:32.968+00', '2027-01-05 06:34:32.968+00', 1799130870908),
	(4, 'ALIBABA', '1234567890123456', 'cn-local', 'mails-fifo', 'FIFO', 0, 600000, 345600000, 0, 65536, 'failed-fifo', 2, 'QUEUE', 300000, 'PRIORITY', '{"LoggingEnabled": "False"}', '{"team": "shop"}', '2027-01-05 06:34:32.968+00', '2027-01-05 06:34:32.968+00', 1799130870937),
	(5, 'AWS', '000000000000', 'us-east-1', 'dead', 'STANDARD', 0, 30000, 345600000, 0, 1048576, NULL, NULL, 'QUEUE', 300000, 'RECEIVE_STATE', '{"SqsManagedSseEnabled": "true"}', '{}', '2027-01-05 06:34:36.956+00', '2027-01-05 06:34:36.956+00', 1799130871292),
	(6, 'AWS', '000000000000', 'us-east-1', 'orders', 'STANDARD', 0, 600000, 86400000, 0, 1048576, 'dead', 2, 'QUEUE', 300000, 'RECEIVE_STATE', '{"Policy": "{\"Version\": \"2012-10-17\", \"Statement\": [{\"Effect\": \"Allow\", \"Principal\": \"*\", \"Action\": \"sqs:SendMessage\", \"Resource\": \"arn:aws:sqs:us-east-1:000000000000:orders\"}]}", "SqsManagedSseEnabled": "true"}', '{"team": "Zürich"}', '2027-01-05 06:34:36.956+00', '2027-01-05 06:34:36.956+00', 1799130871325),
	(7, 'AWS', '000000000000', 'us-east-1', 'dead.fifo', 'FIFO', 0, 30000, 345600000, 0, 1048576, NULL, NULL, 'QUEUE', 300000, 'RECEIVE_STATE', '{"DeduplicationScope": "queue", "FifoThroughputLimit": "perQueue", "SqsManagedSseEnabled": "true", "ContentBasedDeduplication": "false"}', '{}', '2027-01-05 06:34:36.956+00', '2027-01-05 06:34:36.956+00', 1799130871568),
	(8, 'AWS', '000000000000', 'us-east-1', 'orders.fifo', 'FIFO', 0, 600000, 86400000, 0, 1048576, 'dead.fifo', 2, 'QUEUE', 300000, 'RECEIVE_STATE', '{"Policy": "{\"Version\": \"2012-10-17\", \"Statement\": [{\"Effect\": \"Allow\", \"Principal\": \"*\", \"Action\": \"sqs:SendMessage\", \"Resource\": \"arn:aws:sqs:us-east-1:000000000000:orders.fifo\"}]}", "DeduplicationScope": "queue", "FifoThroughputLimit": "perQueue", "SqsManagedSseEnabled": "true", "ContentBasedDeduplication": "false"}', '{"team": "Zürich"}', '2027-01-05 06:34:36.956+00', '2027-01-05 06:34:36.956+00', 1799130871590),
	(9, 'AWS', '000000000000', 'us-east-1', 'subscriber', 'STANDARD', 0, 30000, 345600000, 0, 1048576, NULL, NULL, 'QUEUE', 300000, 'RECEIVE_STATE', '{"SqsManagedSseEnabled": "true"}', '{}', '2027-01-05 06:34:36.956+00', '2027-01-05 06:34:36.956+00', 1799130872457),
	(11, 'OCI', 'oc1', 'local', '5ej6uoiwpav5hn7xhs6akvmrtajy4jxv43kat24r3jzawyc3ssvy5ex5ghkh', 'FIFO', 0, 600000, 86400000, 30000, 262144, NULL, 2, 'MESSAGE_GROUP', 3600000, 'CHANNEL', '{"etag": "2eeb7f4a-a42e-4cd5-b221-82d199a3b5e7", "createdBy": "ocid1.queueworkrequest.oc1.local.kegjhvh54ou5vsx7kqnin3pyepwscvyjautiohnr2jjndfyybedo6wcfwb42", "lifecycle": "CREATING 0", "displayName": "ordered", "timeCreated": "1799130876922", "timeUpdated": "1799130876922", "compartmentId": "shop", "isContentBasedDedupEnabled": "true"}', '{"team": "shop"}', '2027-01-05 06:34:36.922+00', '2027-01-05 06:34:36.922+00', 1799130874086),
	(10, 'OCI', 'oc1', 'local', 'pdwcdrw7mjbbquvfs3cih5jz5bbl23f5xhjbl6oxkhxufjkiksiignognsdp', 'STANDARD', 0, 600000, 86400000, 30000, 262144, NULL, 2, 'QUEUE', 300000, 'CHANNEL', '{"etag": "90e18100-b391-4105-b9b8-24ebf7ba6f2e", "createdBy": "ocid1.queueworkrequest.oc1.local.mbzogcvubgt4cwy22rua4xswxepyzolmrsk3jrkzn4whny53xp3y3pjd3yfd", "lifecycle": "CREATING 0", "displayName": "jobs", "timeCreated": "1799130876922", "timeUpdated": "1799130876922", "capabilities": "CONSUMER_GROUPS", "compartmentId": "shop"}', '{"team": "shop"}', '2027-01-05 06:34:36.922+00', '2027-01-05 06:34:36.922+00', 1799130874284),
	(12, 'OCI', 'oc1', 'local', '3tcc2lwnzxydmzhifzs5wfbzzlxr3hwtwmcspalvvx4xmq2qr4iy22mosmhd', 'STANDARD', 0, 30000, 86400000, 30000, 262144, NULL, NULL, 'QUEUE', 300000, 'CHANNEL', '{"etag": "544104dc-8982-47f3-9251-3fcd554f67d3", "createdBy": "ocid1.queueworkrequest.oc1.local.3dthl3mrxfn6joqbesvdz3xac5izuatumdlo3emejkn5lk76rktvsjpofpce", "lifecycle": "CREATING 0", "displayName": "tagged", "timeCreated": "1799130876922", "timeUpdated": "1799130876922", "compartmentId": "shop"}', '{}', '2027-01-05 06:34:36.922+00', '2027-01-05 06:34:36.922+00', 1799130875008),
	(14, 'AWS', '111122223333', 'us-east-1', 'Invoices', 'STANDARD', 7000, 30000, 345600000, 0, 1048576, NULL, NULL, 'QUEUE', 300000, 'RECEIVE_STATE', '{"SqsManagedSseEnabled": "true"}', '{}', '2027-01-05 06:34:35.624+00', '2027-01-05 06:34:35.624+00', 1799130875624),
	(15, 'AWS', '000000000000', 'us-east-1', 'moved-dead', 'STANDARD', 0, 30000, 345600000, 0, 1048576, NULL, NULL, 'QUEUE', 300000, 'RECEIVE_STATE', '{"SqsManagedSseEnabled": "true"}', '{}', '2027-01-05 06:34:36.956+00', '2027-01-05 06:34:36.956+00', 1799130875686),
	(16, 'AWS', '000000000000', 'us-east-1', 'moved', 'STANDARD', 0, 0, 345600000, 0, 1048576, 'moved-dead', 1, 'QUEUE', 300000, 'RECEIVE_STATE', '{"SqsManagedSseEnabled": "true"}', '{}', '2027-01-05 06:34:36.956+00', '2027-01-05 06:34:36.956+00', 1799130875745),
	(17, 'AWS', '000000000000', 'us-east-1', 'bulk-dead', 'STANDARD', 0, 30000, 345600000, 0, 1048576, NULL, NULL, 'QUEUE', 300000, 'RECEIVE_STATE', '{"SqsManagedSseEnabled": "true"}', '{}', '2027-01-05 06:34:36.956+00', '2027-01-05 06:34:36.956+00', 1799130875994),
	(18, 'AWS', '000000000000', 'us-east-1', 'bulk', 'STANDARD', 0, 0, 345600000, 0, 1048576, 'bulk-dead', 1, 'QUEUE', 300000, 'RECEIVE_STATE', '{"SqsManagedSseEnabled": "true"}', '{}', '2027-01-05 06:34:36.956+00', '2027-01-05 06:34:36.956+00', 1799130876040);
INSERT INTO public.remote_function VALUES
	('000000000000', 'us-east-1', 'billing', 'http://endpoint.invalid/billing', NULL, 8000, false, false, NULL, NULL, NULL);
INSERT INTO public.schema_compatibility VALUES
	('1', '1');
INSERT INTO public.subscription VALUES
	(1, 1, '8f39a13b-5cb8-4cb6-a627-4380dc80f382', 'arn:aws:sqs:us-east-1:000000000000:subscriber', 'subscriber', 'sqs', 'NONE', NULL, '2027-01-05 06:34:36.956+00', '2027-01-05 06:34:36.956+00', NULL, '{"Owner": "000000000000", "Status": "CONFIRMED", "Protocol": "sqs", "FilterPolicy": "{\"kind\":[\"order\"]}", "FilterPolicyScope": "MessageBody", "RawMessageDelivery": "true", "SubscriptionPrincipal": "arn:aws:iam::000000000000:user/polyqueue", "AuthenticateOnUnsubscribe": "true", "ConfirmationWasAuthenticated": "true"}', '000000000000', 'us-east-1', NULL, NULL, NULL),
	(2, 1, '1718b943-d511-44f3-836d-72ab1d8378c8', 'http://endpoint.invalid/sns', NULL, 'http', 'NONE', NULL, '2027-01-05 06:34:36.956+00', '2027-01-05 06:34:36.956+00', 'dead', '{"Owner": "000000000000", "Token": "63c0fe4f13d89fec8eda2eee2efdfcc564a723b262c681494127a200f6115a5461726e3a6177733a736e733a75732d656173742d313a3030303030303030303030303a6576656e7473", "Status": "CONFIRMED", "Protocol": "http", "RedrivePolicy": "{\"deadLetterTargetArn\": \"arn:aws:sqs:us-east-1:000000000000:dead\"}", "SubscriptionPrincipal": "arn:aws:iam::000000000000:user/polyqueue", "AuthenticateOnUnsubscribe": "false", "ConfirmationWasAuthenticated": "false"}', NULL, NULL, '000000000000', 'us-east-1', NULL),
	(3, 3, 'web', 'http://endpoint.invalid/mns', NULL, 'SIMPLIFIED', 'BACKOFF', 'urgent', '2027-01-05 06:34:36.968+00', '2027-01-05 06:34:36.968+00', NULL, '{}', NULL, NULL, NULL, NULL, NULL);
INSERT INTO public.test_account VALUES
	('default', '["{\"lambda\": {\"functions\": [{\"name\": \"billing\", \"endpoint\": \"http://endpoint.invalid/billing\", \"Timeout\": 8}]}}"]', '[]', false, 1799130873408),
	('111122223333', '["{\"sqs\":{\"externalQueues\":[],\"queues\":[{\"name\":\"Invoices\",\"DelaySeconds\":7,\"tags\":{}}]},\"sns\":{\"topics\":[]},\"lambda\":{\"functions\":[]}}"]', '[{"kind":"QUEUE","stack":"","logicalId":"Invoices","name":"Invoices","environment":{},"unresolved":{},"timeoutSeconds":0}]', false, 1799130875634);
INSERT INTO public.topic VALUES
	(1, 'AWS', '000000000000', 'us-east-1', 'events', 262144, 86400000, '{"DisplayName": "Shop"}', '2027-01-05 06:34:36.956+00', '2027-01-05 06:34:36.956+00', '{"team": "shop"}', NULL),
	(2, 'AWS', '000000000000', 'us-east-1', 'events.fifo', 262144, 86400000, '{"FifoTopic": "true"}', '2027-01-05 06:34:36.956+00', '2027-01-05 06:34:36.956+00', '{}', 'TOPIC'),
	(3, 'ALIBABA', '1234567890123456', 'cn-local', 'news', 32768, 86400000, '{"LoggingEnabled": "False"}', '2027-01-05 06:34:36.968+00', '2027-01-05 06:34:36.968+00', '{}', NULL);
INSERT INTO public.topic_deduplication VALUES
	(2, 1799131176956, 928174616793321472, 928174616797515776, '', 'a');
INSERT INTO public.topic_sequence VALUES
	(2, 928174616797515776);
INSERT INTO public.work_request VALUES
	('ocid1.queueworkrequest.oc1.local.mbzogcvubgt4cwy22rua4xswxepyzolmrsk3jrkzn4whny53xp3y3pjd3yfd', 'OCI', 'oc1', 'CREATE_QUEUE', 'shop', '{"resource": "ocid1.queue.oc1.local.pdwcdrw7mjbbquvfs3cih5jz5bbl23f5xhjbl6oxkhxufjkiksiignognsdp"}', 'CREATE_QUEUE ', 'jobs', '021ac2f6af562e3bae058e6548aca59779945e9eee611e6b4bd79de027361ab3', '2027-01-05 06:34:36.922+00', '2027-01-05 06:34:36.922+00'),
	('ocid1.queueworkrequest.oc1.local.kegjhvh54ou5vsx7kqnin3pyepwscvyjautiohnr2jjndfyybedo6wcfwb42', 'OCI', 'oc1', 'CREATE_QUEUE', 'shop', '{"resource": "ocid1.queue.oc1.local.5ej6uoiwpav5hn7xhs6akvmrtajy4jxv43kat24r3jzawyc3ssvy5ex5ghkh"}', 'CREATE_QUEUE ', 'ordered', '2f3bcb550e56c7fc6bc726f890ca0df2080ee7d778d792d288002e90cf61ddb4', '2027-01-05 06:34:36.922+00', '2027-01-05 06:34:36.922+00'),
	('ocid1.queueworkrequest.oc1.local.j7rv42g4g3vba4fsimr7xswgfr3yltttc4e44ksczwbgszdf5ww2feaa3ibn', 'OCI', 'oc1', 'CREATE_CONSUMER_GROUP', 'shop', '{"resource": "ocid1.queueconsumergroup.oc1.local.pdwcdrw7mjbbquvfs3cih5jz5bbl23hr7yigg2rydedbmcgxofwrolqtxp52"}', NULL, NULL, NULL, '2027-01-05 06:34:36.922+00', '2027-01-05 06:34:36.922+00'),
	('ocid1.queueworkrequest.oc1.local.3dthl3mrxfn6joqbesvdz3xac5izuatumdlo3emejkn5lk76rktvsjpofpce', 'OCI', 'oc1', 'CREATE_QUEUE', 'shop', '{"resource": "ocid1.queue.oc1.local.3tcc2lwnzxydmzhifzs5wfbzzlxr3hwtwmcspalvvx4xmq2qr4iy22mosmhd"}', 'CREATE_QUEUE ', 'tagged', '0dc20f8392ddaab3ce0b56abd84db73b69a6aa8449c437d43aff829d33ffaeb7', '2027-01-05 06:34:36.922+00', '2027-01-05 06:34:36.922+00'),
	('ocid1.queueworkrequest.oc1.local.7dcwpyollvk5oafqqitodaoprzgnherjq7xjiml5wjandscvfo5ic5t6lvyb', 'OCI', 'oc1', 'DELETE_QUEUE', 'shop', '{"resource": "ocid1.queue.oc1.local.g6jvwiwqyffon7cidqm7vwxakocdx36mvott2iyareo6w5kj6nn74orllrui", "lastState": "{\"id\":13,\"key\":{\"provider\":\"OCI\",\"account\":\"oc1\",\"region\":\"local\",\"name\":\"g6jvwiwqyffon7cidqm7vwxakocdx36mvott2iyareo6w5kj6nn74orllrui\"},\"kind\":\"STANDARD\",\"definition\":{\"settings\":{\"delay\":\"PT0S\",\"visibilityTimeout\":\"PT30S\",\"retention\":\"PT24H\",\"receiveWait\":\"PT30S\",\"maximumMessageSize\":262144,\"redrive\":null,\"deduplicationScope\":\"QUEUE\",\"deduplicationWindow\":\"PT5M\",\"bucketing\":\"CHANNEL\"},\"attributes\":{\"timeUpdated\":\"1799130876922\",\"createdBy\":\"ocid1.queueworkrequest.oc1.local.n5bpezwgx4miaqtjs7xlvlaednexhiq2oahpuaq3repsngdzqvxgoacog6jj\",\"displayName\":\"deleted\",\"lifecycle\":\"DELETING 0\",\"etag\":\"0a46b3aa-4926-42a7-afe9-a2970fa5c84b\",\"timeCreated\":\"1799130876922\",\"compartmentId\":\"shop\"},\"tags\":{\"note\":\"a \\\"zero\\\" \\u0000 é\"}},\"allConsumerGroups\":[{\"id\":19,\"name\":\"primary\",\"primary\":true,\"deadLettersOf\":null,\"definition\":{\"enabled\":true,\"filter\":null,\"maxReceiveCount\":null,\"attributes\":{},\"tags\":{}},\"createdAt\":1799130876922,\"modifiedAt\":1799130876922}],\"createdAt\":1799130876922,\"modifiedAt\":1799130876922,\"version\":1799130875234}"}', NULL, NULL, NULL, '2027-01-05 06:34:36.922+00', '2027-01-05 06:34:36.922+00'),
	('ocid1.queueworkrequest.oc1.local.n5bpezwgx4miaqtjs7xlvlaednexhiq2oahpuaq3repsngdzqvxgoacog6jj', 'OCI', 'oc1', 'CREATE_QUEUE', 'shop', '{"resource": "ocid1.queue.oc1.local.g6jvwiwqyffon7cidqm7vwxakocdx36mvott2iyareo6w5kj6nn74orllrui"}', 'CREATE_QUEUE ', 'deleted', '', '2027-01-05 06:34:36.922+00', '2027-01-05 06:34:36.922+00');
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
CREATE INDEX fifo_message_group_seen ON public.fifo_message_group USING btree (consumer_group_id, LEAST(ready_at, first_timeout_at), first_sequence) WHERE ((ready_at < '9000000000000000000'::bigint) AND (last_sequence >= first_sequence));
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
