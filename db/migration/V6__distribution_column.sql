-- Every row of a message says which queue it belongs to, so that Citus can keep all of a queue on one node. A primary key must
-- contain that column. It comes last, since the ID of a consumer group is unique by itself.

-- The consumer groups that take messages now. Statements on messages check and lock these rows, which are on their node, and never
-- those of queue and consumer_group. They change in the same transaction as the queue.
CREATE TABLE active_consumer_group (
    queue_id          bigint  NOT NULL,
    queue_version     bigint  NOT NULL,
    consumer_group_id integer NOT NULL,
    PRIMARY KEY (queue_id, consumer_group_id)
) WITH (fillfactor = 70);
INSERT INTO active_consumer_group (queue_id, queue_version, consumer_group_id)
SELECT queue.id, queue.version, consumer_group.consumer_group_id FROM queue JOIN consumer_group ON consumer_group.queue_id = queue.id;

-- The copies in a snapshot are with the queue that they were made from. Rows that belong to no queue have 0.
CREATE TABLE consumer_group_owner AS
SELECT consumer_group_id, queue_id FROM consumer_group
UNION ALL
SELECT consumer_group_id, queue_id FROM discarded_consumer_group
UNION ALL
SELECT copy.consumer_group_id, copy.queue_id FROM snapshot
CROSS JOIN LATERAL jsonb_array_elements(snapshot.queues) AS kept(queue)
CROSS JOIN LATERAL jsonb_to_recordset(kept.queue -> 'consumer_groups') AS copy(queue_id int8, consumer_group_id int4);

DO $$
DECLARE
    name text;
    key  text;
BEGIN
    FOR name, key IN VALUES
        ('delivery', '(consumer_group_id, bucket, visible_at, id, queue_id) INCLUDE (receive_count)'),
        ('moved_delivery', '(consumer_group_id, id, queue_id)'),
        ('fifo_delivery', '(consumer_group_id, message_group, sequence, queue_id)'),
        ('fifo_message_group', '(consumer_group_id, message_group, version, queue_id)'),
        ('fifo_deduplication', '(consumer_group_id, scope, deduplication, queue_id)'),
        ('receive_attempt', '(consumer_group_id, attempt_id, queue_id)')
    LOOP
        EXECUTE format('ALTER TABLE %I DROP CONSTRAINT %I, ADD queue_id bigint NOT NULL DEFAULT 0', name, name || '_pkey');
        EXECUTE format('UPDATE %I AS message SET queue_id = owner.queue_id FROM consumer_group_owner AS owner
                        WHERE owner.consumer_group_id = message.consumer_group_id', name);
        EXECUTE format('ALTER TABLE %I ALTER queue_id DROP DEFAULT, ADD PRIMARY KEY %s', name, key);
    END LOOP;
END
$$;

DROP TABLE consumer_group_owner;

-- For the planner, as in V1.
INSERT INTO fifo_message_group (queue_id, consumer_group_id, message_group, version, ready_at, first_sequence)
SELECT 0, 0, number, number, 0, 0 FROM generate_series(1, 100) AS number;
ANALYZE delivery, moved_delivery, fifo_delivery, fifo_message_group;
