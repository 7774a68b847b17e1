-- Records that :backup is being restored, and ends any backup that is being taken. :triggers has the definitions of the
-- triggers that the restore drops. If an interrupted restore has dropped them already, its saved list is kept.
UPDATE outbox_backup
SET loading = :backup, reading = NULL, triggers = coalesce(triggers, :triggers)
WHERE id = 1
