ALTER TABLE topic ADD COLUMN tags jsonb NOT NULL DEFAULT '{}';

-- Name of the queue that gets what could not be delivered, in the provider, account and region of the topic.
ALTER TABLE subscription ADD COLUMN dead_letter_queue text;

-- An expired message now ends with its pushes, which may have to go to a dead-letter queue.
DROP INDEX publication_expiry;
