-- The changes that were sent with an Idempotency-Key header, and their answers, so that a retry changes nothing.
CREATE TABLE idempotency_key (
    id           text    PRIMARY KEY,               -- a digest of the user and the key
    request      text    NOT NULL,                  -- a digest of the method, the URL and the body
    account      text,                              -- the one that the request names
    attempt      uuid    NOT NULL,                  -- the one attempt that may make the change
    created_at   bigint  NOT NULL,                  -- in real time
    alive_until  bigint  NOT NULL,                  -- extended while the attempt runs, and 0 once it has ended
    status       integer,                           -- null while there is no answer
    content_type text,
    body         bytea
);
CREATE INDEX idempotency_key_account ON idempotency_key (account);

-- There is no row for schema_compatibility: an older server would ignore the header, and make a retried change twice.
