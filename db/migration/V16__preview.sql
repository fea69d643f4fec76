-- A preview is a task that has selected its messages, and is not listed until its owner starts it.
ALTER TABLE bulk_task
    ADD COLUMN user_name text,                      -- who has asked for it; null on an open server
    ADD COLUMN owner text,                          -- identifies that user while it is a preview; otherwise null
    ADD COLUMN preview text;                        -- what the preview says, in JSON

INSERT INTO schema_compatibility VALUES ('16', '14');
