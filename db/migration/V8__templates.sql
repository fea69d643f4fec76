-- Never edit this file: see V1__baseline.sql.

-- A test's handler that runs in place of a declared function, until the account is reset.
ALTER TABLE remote_function
    ADD COLUMN handler_id          uuid UNIQUE,
    ADD COLUMN handler_endpoint    text,
    ADD COLUMN handler_concurrency integer;         -- null for the default

-- If the account's queue file was converted from a template: its logical IDs and environments, in JSON.
ALTER TABLE test_account ADD COLUMN template_resources text NOT NULL DEFAULT '[]';
