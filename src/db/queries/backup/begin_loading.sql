-- Makes this backup the one that is being restored. An earlier try may have dropped the triggers already.
UPDATE outbox_backup SET loading = :backup, reading = NULL, triggers = coalesce(triggers, :triggers) WHERE id = 1
