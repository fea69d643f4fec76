-- Counts the size of all definitions, and lets a server read one subscription or one deleted resource by itself.
--
-- There is no row for schema_compatibility: an older server would change subscriptions without raising their version.

------------------------------------------------------------------------------------------------------------------------
-- 1. The size of all definitions
------------------------------------------------------------------------------------------------------------------------

-- The sum of these rows estimates the memory that one copy of all definitions takes in a server. As in change_counter,
-- a change takes any unlocked row. Triggers keep the sum, so that cascades and bulk deletions count too.
CREATE TABLE definition_size (
    id    integer PRIMARY KEY,
    bytes bigint  NOT NULL
) WITH (fillfactor = 30, autovacuum_vacuum_threshold = 500);
INSERT INTO definition_size (id, bytes) SELECT id, 0 FROM generate_series(1, 32) AS id;

-- The size of a row's unbounded texts. An entry of a map takes about 64 bytes besides its key and value.
CREATE FUNCTION definition_bytes(definition jsonb) RETURNS bigint LANGUAGE plpgsql STABLE AS $$
BEGIN
    RETURN octet_length(concat(definition -> 'attributes', definition -> 'tags', definition -> 'filters',
                               definition ->> 'filter', definition ->> 'endpoint'))
        + 64 * (SELECT count(*) FROM jsonb_object_keys(definition -> 'attributes'))
        + 64 * (SELECT count(*) FROM jsonb_object_keys(definition -> 'tags'));
END
$$;

-- The argument is the size of a row without its texts. polyqueue.growth sums up the current transaction's changes.
CREATE FUNCTION count_definition_size() RETURNS trigger LANGUAGE plpgsql AS $$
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

DO $$
DECLARE
    name      text;
    row_bytes integer;
BEGIN
    FOR name, row_bytes IN VALUES ('queue', 768), ('consumer_group', 256), ('topic', 1024), ('subscription', 512),
                                  ('remote_function', 512), ('event_source_mapping', 1024) LOOP
        EXECUTE format('
            CREATE TRIGGER count_inserts AFTER INSERT ON %1$I REFERENCING NEW TABLE AS added
                FOR EACH STATEMENT EXECUTE FUNCTION count_definition_size(%2$s);
            CREATE TRIGGER count_updates AFTER UPDATE ON %1$I REFERENCING NEW TABLE AS added OLD TABLE AS removed
                FOR EACH STATEMENT EXECUTE FUNCTION count_definition_size(%2$s);
            CREATE TRIGGER count_deletes AFTER DELETE ON %1$I REFERENCING OLD TABLE AS removed
                FOR EACH STATEMENT EXECUTE FUNCTION count_definition_size(%2$s);
            UPDATE definition_size
            SET bytes = bytes + (SELECT coalesce(sum(%2$s + definition_bytes(to_jsonb(kept))), 0) FROM %1$I AS kept)
            WHERE id = 1', name, row_bytes);
    END LOOP;
END
$$;

------------------------------------------------------------------------------------------------------------------------
-- 2. Subscriptions
------------------------------------------------------------------------------------------------------------------------

-- A topic's version grows with every change to the topic or its subscriptions. A subscription has the version of its
-- latest change, so a server that knows an earlier version of the topic reads only the subscriptions that are newer.
ALTER TABLE topic ADD COLUMN version bigint NOT NULL DEFAULT 0;
ALTER TABLE subscription ADD COLUMN version bigint NOT NULL DEFAULT 0;

-- An endpoint can be too long for a B-tree.
CREATE INDEX subscription_endpoint ON subscription USING hash (endpoint);

------------------------------------------------------------------------------------------------------------------------
-- 3. Deleted resources
------------------------------------------------------------------------------------------------------------------------

-- The queues and consumer groups that OCI still shows as deleted. A row goes with the work request of its deletion.
CREATE TABLE deleted_resource (
    account         text   NOT NULL,
    kind            text   NOT NULL CHECK (kind IN ('QUEUE', 'CONSUMER_GROUP')),
    id              text   NOT NULL COLLATE "C",    -- the OCID; a primary consumer group has that of its queue
    queue_ocid      text   NOT NULL,
    region          text   NOT NULL,
    owner           text   NOT NULL,                -- the compartment
    name            bytea  NOT NULL,                -- the display name in UTF-8, which may contain a zero character
    created_at      bigint NOT NULL,
    deleted_at      bigint NOT NULL,
    work_request_id text   NOT NULL REFERENCES work_request (id) ON DELETE CASCADE,
    last_state      text   NOT NULL,                -- JSON: the queue, with its primary group and this row's group
    PRIMARY KEY (account, kind, id)
);
CREATE INDEX deleted_resource_created ON deleted_resource (account, kind, created_at);
CREATE INDEX deleted_resource_name ON deleted_resource (account, kind, name);
CREATE INDEX deleted_resource_queue ON deleted_resource (queue_ocid);
CREATE INDEX deleted_resource_work_request ON deleted_resource (work_request_id);

-- Until now, each deletion's work request held the whole queue. jsonb cannot hold a zero character, so a marker stands
-- in for it meanwhile.
WITH deletion AS MATERIALIZED (
    SELECT id, account, owner, operation, accepted_at, attributes ->> 'resource' AS resource,
           replace(attributes ->> 'lastState', E'\\u0000', E'\\u0001zero-4c1f9e')::jsonb AS state
    FROM work_request WHERE attributes ->> 'lastState' IS NOT NULL
), resource AS (
    SELECT deletion.*, 'QUEUE' AS kind, resource AS ocid, state AS own, '[]'::jsonb AS own_group
    FROM deletion WHERE operation = 'DELETE_QUEUE'
    UNION ALL
    SELECT deletion.*, 'CONSUMER_GROUP',
           CASE WHEN own ->> 'name' = 'primary' THEN resource
                ELSE concat('ocid1.queueconsumergroup.oc1.', state #>> '{key,region}', '.', own ->> 'name') END,
           own, CASE WHEN own ->> 'name' = 'primary' THEN '[]'::jsonb ELSE jsonb_build_array(own) END
    FROM deletion, jsonb_array_elements(state -> 'allConsumerGroups') AS own
    WHERE state #>> '{definition,attributes,capabilities}' LIKE '%CONSUMER_GROUPS%'
      AND (operation = 'DELETE_QUEUE' OR split_part(resource, '.', 5) = own ->> 'name')
)
INSERT INTO deleted_resource (account, kind, id, queue_ocid, region, owner, name, created_at, deleted_at,
                              work_request_id, last_state)
SELECT DISTINCT ON (account, kind, ocid)
       account, kind, ocid,
       concat('ocid1.queue.oc1.', state #>> '{key,region}', '.', state #>> '{key,name}'),
       state #>> '{key,region}',
       owner,
       decode(replace(encode(convert_to(coalesce(own #>> '{definition,attributes,displayName}', ''), 'UTF8'), 'hex'),
                      '01' || encode('zero-4c1f9e', 'hex'), '00'), 'hex'),
       coalesce(own #>> '{definition,attributes,timeCreated}', own ->> 'createdAt')::bigint,
       round(extract(epoch FROM accepted_at) * 1000),
       id,
       replace(jsonb_set(state, '{allConsumerGroups}',
                         jsonb_build_array(state #> '{allConsumerGroups,0}') || own_group)::text,
               E'\\u0001zero-4c1f9e', E'\\u0000')
FROM resource
ORDER BY account, kind, ocid, accepted_at DESC, id DESC;

UPDATE work_request SET attributes = attributes - 'lastState' WHERE attributes ->> 'lastState' IS NOT NULL;
