-- Clears the saved trigger definitions, once a restore has recreated the triggers that it dropped for loading.
UPDATE outbox_backup SET triggers = NULL WHERE id = 1
