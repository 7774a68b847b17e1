-- Deletes the alarms that ended before :kept_since.
DELETE FROM outbox_ended_alarms WHERE until < :kept_since
