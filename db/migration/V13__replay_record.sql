-- A redrive can put an earlier replay beside the latest one, and in MNS into another message group. So each replay that
-- may still be waiting has its own row, with its group.
--
-- There is no row for schema_compatibility: an older server would not find the table.
ALTER TABLE latest_replay RENAME TO replay_record;
ALTER INDEX latest_replay_age RENAME TO replay_record_age;
ALTER TABLE replay_record ADD COLUMN message_group text COLLATE "C"; -- read only for a FIFO queue
ALTER TABLE replay_record DROP CONSTRAINT latest_replay_pkey;
ALTER TABLE replay_record ADD CONSTRAINT replay_record_pkey PRIMARY KEY (consumer_group_id, origin_id, replay_key, queue_id);

SET LOCAL enable_nestloop = off; -- the key of fifo_delivery cannot find a sequence number without its group
UPDATE replay_record SET message_group = waiting.message_group
FROM fifo_delivery AS waiting
WHERE waiting.queue_id = replay_record.queue_id AND waiting.consumer_group_id = replay_record.consumer_group_id
  AND waiting.sequence = replay_record.replay_key;
RESET enable_nestloop;
