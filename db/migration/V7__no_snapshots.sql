-- The test tools no longer take snapshots. Never edit this file: see V1__baseline.sql.

-- Their messages are in consumer groups that belong to no queue. Maintenance removes those of discarded groups.
INSERT INTO discarded_consumer_group (consumer_group_id, queue_id, since)
SELECT copy.consumer_group_id, copy.queue_id, 0
FROM snapshot
CROSS JOIN LATERAL jsonb_to_recordset(jsonb_path_query_array(queues, '$[*].consumer_groups[*]'))
           AS copy(queue_id bigint, consumer_group_id integer)
ON CONFLICT DO NOTHING;

DROP TABLE snapshot;
