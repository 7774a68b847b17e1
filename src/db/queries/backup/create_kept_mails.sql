-- Creates the table in which a restore keeps mails while it replaces `outbox`. src/db/backup/kept.rs explains it.
-- Its columns have no type, so a search uses its key only for a value without one, such as `+o.id`.
CREATE TABLE IF NOT EXISTS outbox_kept_mails (
  {kept_identity}, {kept_outcome}, status, cause, provider, provider_scope, copy_of,
  PRIMARY KEY (created_at, id)
) WITHOUT ROWID
