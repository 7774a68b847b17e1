-- Runs when `sealpost deploy` replaces this database with another (a move), or takes that back. :moves is the new JSON
-- list of this database's moves.
--
-- A restore that is under way must be aborted, or it would go on to open a database that has been replaced. `loading`
-- has one of three values:
--
-- - NULL: no restore is under way. It stays NULL.
-- - A backup's id: that backup is being restored. It becomes :closed_by_move, so the restore's next step fails.
-- - :closed_by_move, a fixed word: a restore was aborted. Unlike NULL, it shows that the data is only partly loaded.
UPDATE outbox_backup
SET moves = :moves, loading = iif(loading IS NULL, NULL, :closed_by_move)
WHERE id = 1
