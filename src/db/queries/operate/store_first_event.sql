-- Gives the recording of a copy a row in `events`. The feed asks which copies there were at each of its rows.
INSERT INTO events (outbox_id, from_status, to_status, cause, at)
SELECT outbox_id, from_status, to_status, cause, at FROM outbox_first_events WHERE outbox_id = :new_id
