-- Counts an update only if it writes a text that has a size. A reset raises the versions of all of an account's queues,
-- and each change to a subscription that of its topic.

-- The argument is the size of a row without its texts. polyqueue.growth sums up the current transaction's changes.
CREATE OR REPLACE FUNCTION count_definition_size() RETURNS trigger LANGUAGE plpgsql AS $$
DECLARE
    row_bytes bigint := TG_ARGV[0];
    growth    bigint;
BEGIN
    IF TG_OP = 'INSERT' THEN
        growth := (SELECT sum(row_bytes + definition_bytes(to_jsonb(added))) FROM added);
    ELSIF TG_OP = 'DELETE' THEN
        growth := -(SELECT sum(row_bytes + definition_bytes(to_jsonb(removed))) FROM removed);
    ELSE
        growth := definition_bytes(to_jsonb(NEW)) - definition_bytes(to_jsonb(OLD));
    END IF;
    IF growth <> 0 THEN
        UPDATE definition_size SET bytes = bytes + growth
        WHERE id = coalesce((SELECT id FROM definition_size ORDER BY id LIMIT 1 FOR UPDATE SKIP LOCKED), 1);
        growth := growth + coalesce(nullif(current_setting('polyqueue.growth', true), '')::bigint, 0);
        PERFORM set_config('polyqueue.growth', growth::text, true);
    END IF;
    RETURN NULL;
END
$$;

DO $$
DECLARE
    name  text;
    texts text;
BEGIN
    FOR name, texts IN VALUES ('queue', 'attributes, tags'), ('consumer_group', 'attributes, tags, filter'),
                              ('topic', 'attributes, tags'), ('subscription', 'attributes, endpoint'),
                              ('remote_function', 'endpoint'), ('event_source_mapping', 'attributes, tags, filters') LOOP
        EXECUTE format('
            DROP TRIGGER count_updates ON %1$I;
            CREATE TRIGGER count_updates AFTER UPDATE OF %2$s ON %1$I
                FOR EACH ROW EXECUTE FUNCTION count_definition_size()', name, texts);
    END LOOP;
END
$$;
