-- Reads the database's state, which is checked before the steps of a backup, a restore, or a move to another database.
SELECT
  -- The backup that made the database refuse new mail.
  closed_by,
  loading AS restoring_from,
  -- Two kinds of ids: backups that are outdated because the database has accepted writes since, and deployments whose
  -- switch to this database is complete.
  restored AS open_since_ids,
  -- The triggers that were dropped for a restore, and the moves away from this database.
  triggers, moves,
  (SELECT max(version) FROM schema_migrations) AS version,
  (SELECT applied_at FROM schema_migrations WHERE version = 1) AS created_at,
  -- The first migration's row also serves as a switch: setting `serves_from` to :closed makes the database refuse mail.
  (SELECT serves_from FROM schema_migrations WHERE version = 1) = :closed AS is_closed,
  -- Whether there is any mail, mail request, blocked address, form or unsubscribe link.
  {holds_data} AS holds_data,
  -- Whether any attachment is kept in the file store (R2).
  EXISTS (SELECT 1 FROM attachments WHERE object IS NOT NULL) AS holds_files,
  -- Restoring an outdated backup pauses sending, because its waiting mails may have been canceled since. The restore
  -- is reported as paused in two cases:
  -- - One of its pauses has not been lifted. Lifting sets `strikes` to 0.
  -- - The operator log's last line says so. A restore that found nothing to pause thus gives the same answer when its
  --   last step is repeated. `IS 1` turns the NULL of an empty log into false.
  EXISTS (SELECT 1 FROM pauses WHERE reason = 'restored' AND strikes > 0)
    OR (SELECT action = 'restored' AND result = 'paused' FROM operator_log ORDER BY seq DESC LIMIT 1) IS 1 AS is_paused
FROM outbox_backup
WHERE id = 1
