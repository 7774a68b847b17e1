-- Notes which backup has closed the database.
UPDATE outbox_backup SET closed_by = :backup WHERE id = 1
