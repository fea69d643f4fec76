-- A selection is stored as a task that never runs. Older servers are not admitted: they cannot read such a task.
ALTER TABLE bulk_task DROP CONSTRAINT bulk_task_action_check,
    ADD CONSTRAINT bulk_task_action_check
        CHECK (action IN ('SELECT', 'DELETE', 'RELEASE', 'REDRIVE', 'DELETE_ARCHIVED', 'REPLAY')),
    ADD COLUMN filter jsonb NOT NULL DEFAULT '{}';  -- the parameters of a selection's search

-- Each message's latest receive when it was selected, see MessagePosition. Null in rows from before this migration.
ALTER TABLE bulk_message ADD COLUMN last_receives int8[];
