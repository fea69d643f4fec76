-- Fair queues. Messages of SQS standard queues that have a message group are in buckets of their own: -2, and -3 once they were
-- received. So the primary key finds those without a group behind any number of them, and they alone have a hash and an entry in
-- the index.
ALTER TABLE delivery ADD message_group_hash bigint;

-- Within each minute, a claim can step over all messages of a noisy group at once. The first column is an expression so that
-- PostgreSQL cannot use the primary key instead, whatever its statistics say, which would read the backlog.
CREATE INDEX delivery_message_group
    ON delivery ((consumer_group_id + 0), bucket, (visible_at / 60000), message_group_hash, visible_at, id)
    WHERE message_group_hash IS NOT NULL;
