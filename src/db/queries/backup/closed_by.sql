-- Records which backup has closed the database to new mail. Only that backup can be restored without losing anything.
UPDATE outbox_backup SET closed_by = :backup WHERE id = 1
