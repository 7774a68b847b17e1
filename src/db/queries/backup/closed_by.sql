-- Records which backup has closed the database, that is, made it refuse new mail. Nothing can be recorded after that
-- backup, so it is the only one that can be restored without loss.
UPDATE outbox_backup SET closed_by = :backup WHERE id = 1
