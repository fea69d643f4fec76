-- OCI and MNS: finds the messages whose last visibility timeout has ended, however many others are ahead of them. It used
-- to cover MNS only. SQS does not pay for it, because its received messages have a negative bucket and no channel.
-- Never edit this file: see V1__baseline.sql.
DROP INDEX delivery_received;
CREATE INDEX delivery_received ON delivery (consumer_group_id, receive_count, visible_at)
    WHERE receive_count > 0 AND (bucket >= 0 OR channel IS NOT NULL);
