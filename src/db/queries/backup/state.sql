-- Reads the database's state, which is checked before the steps of a backup, a restore, or a move to another database.
SELECT
  -- The backup that made the database refuse new mail.
  closed_by,
  loading AS restoring_from,
  -- A position begins with its backup's id, so it no longer counts once a move has aborted the restore.
  iif(instr(reading, loading || ' ') = 1, reading, NULL) AS restore_position,
  -- The ids of the backups and deployments since which the database has been open; see src/api/backup/phase.rs.
  restored AS open_since_ids,
  -- The triggers that were dropped for a restore, and the moves away from this database since it was last open.
  triggers, moves,
  (SELECT max(version) FROM schema_migrations) AS version,
  {schema_serves_from} AS serves_from,
  (SELECT applied_at FROM schema_migrations WHERE version = 1) AS created_at,
  -- The first migration's row also serves as a switch: setting `serves_from` to :closed makes the database refuse mail.
  (SELECT serves_from FROM schema_migrations WHERE version = 1) = :closed AS is_closed,
  -- Whether there is any mail, mail request, blocked address, form or unsubscribe link.
  {holds_data} AS holds_data,
  -- Whether any attachment is kept in the file store (R2).
  EXISTS (SELECT 1 FROM attachments WHERE object IS NOT NULL) AS holds_files,
  -- Restoring an outdated backup pauses sending, because its waiting mails may have been canceled since. `is_paused`
  -- makes `sealpost restore` print what to do after such a loss of data. It is true in two cases:
  -- - A pause that the restore began is not lifted yet. `strikes` is above 0 until it is.
  -- - The operator log ends with such a restore. One that found nothing to pause leaves only this line, and must give
  --   the same answer when its last step is repeated. `IS 1` turns the NULL of an empty log into false.
  EXISTS (SELECT 1 FROM pauses WHERE reason = 'restored' AND strikes > 0)
    OR (SELECT action = 'restored' AND result = 'paused' FROM operator_log ORDER BY seq DESC LIMIT 1) IS 1 AS is_paused
FROM outbox_backup
WHERE id = 1
