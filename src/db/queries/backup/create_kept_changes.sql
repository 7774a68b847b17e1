-- Creates the table in which a restore keeps the rows of `outbox_key_changes`. The last columns describe the mail that
-- a replacement has brought, which the restore may drop.
CREATE TABLE IF NOT EXISTS outbox_kept_changes (
  key TEXT PRIMARY KEY, {change_columns}, fingerprint, timing_hash, not_before
) WITHOUT ROWID
