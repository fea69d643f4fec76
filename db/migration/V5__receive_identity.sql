-- Records which receive holds a message, so that it can be taken back. Neither table is rewritten.
--
-- change_id    A random number that every claim and visibility change replaces. Unlike xmin, it survives a shard move.
-- unconfirmed  True from the claim of a message's last attempt until its server has handed it to a consumer. No server
--              makes it a dead letter in a hurry, because the receive may still be taken back.
ALTER TABLE delivery ADD COLUMN change_id bigint, ADD COLUMN unconfirmed boolean;
ALTER TABLE fifo_delivery ADD COLUMN change_id bigint, ADD COLUMN unconfirmed boolean;

INSERT INTO schema_compatibility VALUES ('5', '4');
