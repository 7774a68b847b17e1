-- Reads the state from which the steps of a backup, restore or move decide; `State` in src/db/backup/mod.rs explains
-- each column. `is_paused` also checks the log, because a restore may have found no family to pause.
SELECT closed_by, loading, restored, triggers, moves, (SELECT max(version) FROM schema_migrations) AS version,
  (SELECT applied_at FROM schema_migrations WHERE version = 1) AS created_at,
  (SELECT serves_from FROM schema_migrations WHERE version = 1) = :closed AS is_closed, {holds_data} AS holds_data,
  EXISTS (SELECT 1 FROM attachments WHERE object IS NOT NULL) AS holds_files,
  EXISTS (SELECT 1 FROM pauses WHERE reason = 'restored' AND strikes > 0)
    OR (SELECT action = 'restored' AND result = 'paused' FROM operator_log ORDER BY seq DESC LIMIT 1) IS 1 AS is_paused
FROM outbox_backup WHERE id = 1
