-- What each queue file declared when a server last applied it, so that the next start applies only the file's changes.
CREATE TABLE applied_file (
    id         uuid   PRIMARY KEY,
    path       text   NOT NULL,                     -- not unique: two servers may have different files at one path
    content    text   NOT NULL,                     -- JSON with names and digests, but no values
    applied_at bigint NOT NULL                      -- in real time
);

INSERT INTO schema_compatibility (version, oldest_compatible_version) VALUES ('3', '2');
