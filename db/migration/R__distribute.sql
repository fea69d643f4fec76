-- On Citus, distributes the messages by queue and by topic. All else stays on the coordinator. Flyway runs this again when its text
-- changes, which it does when a database gets the extension.
DO $$
DECLARE
    name regclass;
BEGIN
    IF NOT ${citus} THEN
        RETURN;
    END IF;

    -- A transaction that has created a table can reach its shards only through the connection that created them.
    PERFORM set_config('citus.multi_shard_modify_mode', 'sequential', true);

    FOR name IN
        SELECT unnest(ARRAY['active_consumer_group', 'delivery', 'moved_delivery', 'payload', 'fifo_delivery', 'fifo_message_group',
                            'fifo_deduplication', 'receive_attempt', 'publication', 'push']::regclass[])
    LOOP
        CONTINUE WHEN EXISTS (SELECT 1 FROM pg_dist_partition WHERE logicalrelid = name);
        PERFORM create_distributed_table(
            name,
            CASE WHEN name IN ('publication', 'push') THEN 'topic_id' ELSE 'queue_id' END,
            colocate_with => CASE WHEN name = 'active_consumer_group'::regclass THEN 'none' ELSE 'active_consumer_group' END);
        PERFORM truncate_local_data_after_distributing_table(name);
    END LOOP;

    -- Always empty. A transaction that writes to it commits in two phases, see TransactionSettings.
    IF to_regclass('coordinator_write') IS NULL THEN
        CREATE TABLE coordinator_write (filler bytea);
        ALTER TABLE coordinator_write ALTER filler SET STORAGE EXTERNAL;
        PERFORM citus_add_local_table_to_metadata('coordinator_write');
    END IF;
END
$$;
