-- On Citus, shards the messages by queue and by topic. Everything else stays on the coordinator. Installing the
-- extension changes the placeholder below, which makes Flyway run this script again.
DO $$
DECLARE
    name   regclass;
    tables regclass[];
    shards bigint[];
BEGIN
    IF NOT ${citus} THEN
        RETURN;
    END IF;

    -- A transaction that has created a table can reach its shards only through the connection that created them.
    PERFORM set_config('citus.multi_shard_modify_mode', 'sequential', true);

    tables := ARRAY(
        SELECT wanted FROM unnest(ARRAY['active_consumer_group', 'delivery', 'moved_delivery', 'payload', 'fifo_delivery',
            'fifo_message_group', 'fifo_deduplication', 'receive_attempt', 'publication', 'push', 'topic_sequence',
            'topic_deduplication', 'dead_letter_address', 'archived_message', 'archive_usage',
            'replay_record']::regclass[]) AS wanted
        WHERE wanted <> ALL (ARRAY(SELECT logicalrelid FROM pg_dist_partition)));

    -- Other servers may be running. A deadlock with one of them costs nothing before the work has begun.
    WHILE cardinality(tables) > 0 LOOP
        BEGIN
            EXECUTE 'LOCK TABLE ' || array_to_string(tables, ', ');
            EXIT;
        EXCEPTION WHEN deadlock_detected THEN
            NULL;
        END;
    END LOOP;

    FOREACH name IN ARRAY tables LOOP
        PERFORM create_distributed_table(
            name,
            CASE WHEN name IN ('publication', 'push', 'topic_sequence', 'topic_deduplication') THEN 'topic_id' ELSE 'queue_id' END,
            colocate_with => CASE WHEN name = 'active_consumer_group'::regclass THEN 'none' ELSE 'active_consumer_group' END);
        PERFORM truncate_local_data_after_distributing_table(name);
    END LOOP;

    -- The filler rows for the planner (see V1__baseline.sql) are all in one shard. The other shards need them too.
    IF NOT EXISTS (SELECT 1 FROM delivery WHERE queue_id < 0 AND consumer_group_id = 0 AND id = 1) THEN
        SELECT array_agg(id) INTO shards FROM (
            SELECT max(id) AS id FROM generate_series(-10000, -1) AS id GROUP BY get_shard_id_for_distribution_column('delivery', id)) AS shard;
        INSERT INTO delivery (queue_id, consumer_group_id, bucket, visible_at, id, sent_at)
        SELECT shard, 0, 0, 0, number, 0 FROM unnest(shards) AS shard, generate_series(1, 100) AS number;
        INSERT INTO moved_delivery (queue_id, consumer_group_id, id, bucket, visible_at)
        SELECT shard, 0, number, 0, 0 FROM unnest(shards) AS shard, generate_series(1, 100) AS number;
        INSERT INTO fifo_delivery (queue_id, consumer_group_id, message_group, sequence, visible_at, id, sent_at, body)
        SELECT shard, 0, '', number, 0, number, 0, '' FROM unnest(shards) AS shard, generate_series(1, 100) AS number;
        INSERT INTO fifo_message_group (queue_id, consumer_group_id, message_group, version, ready_at, first_sequence)
        SELECT shard, 0, number, number, 0, 0 FROM unnest(shards) AS shard, generate_series(1, 100) AS number;
    END IF;

    -- Always empty. A transaction that writes to it commits in two phases, see TransactionSettings.
    IF NOT EXISTS (SELECT 1 FROM pg_dist_partition WHERE logicalrelid = to_regclass('coordinator_write')) THEN
        IF to_regclass('coordinator_write') IS NULL THEN -- a restored dump has it
            CREATE TABLE coordinator_write (filler bytea);
            ALTER TABLE coordinator_write ALTER filler SET STORAGE EXTERNAL;
        END IF;
        PERFORM citus_add_local_table_to_metadata('coordinator_write');
    END IF;
END
$$;
