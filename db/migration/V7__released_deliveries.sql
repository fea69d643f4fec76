-- A message of OCI that its consumer releases returns to its original position, which claims have long passed. This index tells them
-- how far to go back. As in delivery_message_group, the expression keeps PostgreSQL from reading the backlog by the primary key instead.
CREATE INDEX delivery_released ON delivery ((consumer_group_id + 0), bucket, visible_at) WHERE receive_count > 0 AND visible_at <= sent_at;
