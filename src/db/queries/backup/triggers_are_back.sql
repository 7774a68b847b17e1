-- Notes that the triggers exist again.
UPDATE outbox_backup SET triggers = NULL WHERE id = 1
