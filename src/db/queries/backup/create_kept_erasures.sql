-- Creates the table in which a restore keeps the operator log's lines about erasures.
CREATE TABLE IF NOT EXISTS outbox_kept_erasures (
  subject TEXT, at INTEGER, operator TEXT, note TEXT, selection TEXT,
  PRIMARY KEY (subject, at)
) WITHOUT ROWID
