-- Finds the messages of MNS queues whose last visibility timeout has ended, however many others wait before them. It holds only
-- received messages with a priority, so the queues of other APIs do not pay for it.
CREATE INDEX delivery_received ON delivery (consumer_group_id, receive_count, visible_at)
    WHERE receive_count > 0 AND bucket > 0 AND channel IS NULL;
