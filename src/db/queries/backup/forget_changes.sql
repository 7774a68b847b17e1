-- Clears the list of rows that changed during a backup, when that backup ends or is superseded.
DELETE FROM outbox_changes
