-- Writes the 'recorded' event of an operator's copy :new_id into `events`. Other mails only derive that event from
-- their row (the view `outbox_first_events`), but a copy needs its place in the order of events.
INSERT INTO events (outbox_id, from_status, to_status, cause, at)
SELECT outbox_id, from_status, to_status, cause, at
FROM outbox_first_events
WHERE outbox_id = :new_id
