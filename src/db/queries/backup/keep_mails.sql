-- Keeps those of the next :rows_max mails that must outlast a restore. The next statement deletes these rows.
INSERT INTO outbox_kept_mails ({kept_identity}, {kept_outcome}, status, cause, provider, provider_scope, copy_of)
SELECT
  {kept_identity}, {kept_outcome},
  -- The content is not kept, so an unfinished mail cannot go on.
  iif(settled_at IS NULL, 'unknown', status),
  iif(settled_at IS NULL AND status <> 'unknown', 'restored', cause),
  provider, provider_scope, copy_of
FROM (SELECT * FROM outbox ORDER BY seq LIMIT :rows_max) o
WHERE {is_kept_by_restore}
-- What an interrupted restore has kept is newer than what it has loaded.
ON CONFLICT DO NOTHING
