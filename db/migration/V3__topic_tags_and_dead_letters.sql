ALTER TABLE topic ADD COLUMN tags jsonb NOT NULL DEFAULT '{}';

-- Name of the queue that gets what could not be delivered, in the dialect, account and region of the topic.
ALTER TABLE subscription ADD COLUMN dead_letter_queue text;
