-- Accounts for which a test has declared queues, or that were created for a test.
CREATE TABLE test_account (
    account   text    PRIMARY KEY,                  -- 12 digits, or 'default' for the default accounts of all APIs
    queues    text    NOT NULL,                     -- the text of a queue file
    temporary boolean NOT NULL,                     -- whether it is deleted when nobody uses it
    used_at   bigint  NOT NULL                      -- epoch milliseconds, in real time
);

-- Clocks that a test has moved or frozen. The times of the account's messages follow them, so they must outlive the server.
CREATE TABLE account_clock (
    account   text   PRIMARY KEY,
    lead_ms   bigint NOT NULL,                      -- how far it is ahead of real time
    frozen_at bigint                                -- what it shows if it stands still, in epoch milliseconds
);
