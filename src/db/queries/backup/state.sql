-- Reads the database's state, which is checked before the steps of a backup, a restore, or a move to another database.
SELECT
  -- The backup that made the database refuse new mail.
  closed_by,
  loading AS restoring_from,
  -- The ids of the backups and deployments since which the database has accepted writes.
  restored AS open_since_ids,
  -- The triggers that were dropped for a restore, and the moves away from this database.
  triggers, moves,
  (SELECT max(version) FROM schema_migrations) AS version,
  (SELECT applied_at FROM schema_migrations WHERE version = 1) AS created_at,
  -- `serves_from` has the special value :closed while the database refuses new mail.
  (SELECT serves_from FROM schema_migrations WHERE version = 1) = :closed AS is_closed,
  -- Whether there is any mail, mail request, blocked address, form or unsubscribe link.
  {holds_data} AS holds_data,
  -- Whether any attachment is kept in the file store (R2).
  EXISTS (SELECT 1 FROM attachments WHERE object IS NOT NULL) AS holds_files,
  -- A restore has paused sending, and nobody has lifted the pause, which would set `strikes` to 0. The operator log's
  -- last line counts too, because the restore may have found nothing to pause. `IS 1` turns an empty log into false.
  EXISTS (SELECT 1 FROM pauses WHERE reason = 'restored' AND strikes > 0)
    OR (SELECT action = 'restored' AND result = 'paused' FROM operator_log ORDER BY seq DESC LIMIT 1) IS 1 AS is_paused
FROM outbox_backup
WHERE id = 1
