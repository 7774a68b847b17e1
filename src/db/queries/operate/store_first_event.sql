-- Runs when an operator sends a mail again, as a copy with the id :new_id. Stores the copy's first event, 'recorded'.
--
-- Usually that event is not stored: the view `outbox_first_events` derives it from the mail's row. But only a stored
-- event has a sequence number, which shows whether the copy was made before or after other mails' events.
INSERT INTO events (outbox_id, from_status, to_status, cause, at)
SELECT outbox_id, from_status, to_status, cause, at
FROM outbox_first_events
WHERE outbox_id = :new_id
