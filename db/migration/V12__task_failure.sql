-- Why a task's messages could not be selected, in words for the user. Null if another attempt may simply succeed.
ALTER TABLE bulk_task ADD COLUMN failure text;

INSERT INTO schema_compatibility VALUES ('12', '11');
