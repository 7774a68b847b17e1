-- Stores :moves, the JSON list of transfers of this database's data to another database.
--
-- It also stops a running restore: `loading`, the id of the backup being restored, becomes :closed_by_move, which is
-- no id. The restore's next step then fails, and since `loading` is not NULL, the database still counts as partly
-- loaded.
UPDATE outbox_backup
SET moves = :moves, loading = iif(loading IS NULL, NULL, :closed_by_move)
WHERE id = 1
