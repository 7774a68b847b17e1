-- Stores the JSON list of moves from this database to another. If a restore is running, its id is replaced by
-- :no_backup: its next step then fails, and the database still counts as partly loaded.
UPDATE outbox_backup SET moves = :moves, loading = iif(loading IS NULL, NULL, :no_backup) WHERE id = 1
