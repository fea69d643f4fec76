-- Maintenance deletes all messages of a discarded consumer group. A live group must therefore never get such an ID,
-- which a sequence that was set back would hand out again. Never edit this file: see V1__baseline.sql.
CREATE FUNCTION reject_discarded_consumer_group_id() RETURNS trigger LANGUAGE plpgsql AS $$
BEGIN
    IF EXISTS (SELECT FROM discarded_consumer_group WHERE consumer_group_id = NEW.consumer_group_id) THEN
        RAISE integrity_constraint_violation USING
            MESSAGE = format('consumer group ID %s has been used before', NEW.consumer_group_id),
            HINT = 'The sequence consumer_group_number was set back. Restart a Polyqueue server, which raises it.';
    END IF;
    RETURN NEW;
END
$$;

CREATE TRIGGER consumer_group_id_is_new BEFORE INSERT OR UPDATE OF consumer_group_id ON consumer_group
    FOR EACH ROW EXECUTE FUNCTION reject_discarded_consumer_group_id();

-- Servers now take a new number whenever PostgreSQL has restarted.
ALTER TABLE cluster DROP COLUMN database_started_at;
