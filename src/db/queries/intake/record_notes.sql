-- Adds to the history of new mails what happened to their rows in an app's outbox, and which fields were left out. Each
-- item of :notes has an id, a cause and a time. A duplicate's id has no row.
INSERT INTO events (outbox_id, from_status, to_status, cause, at)
SELECT o.id, 'pending', 'pending', value ->> 1, value ->> 2
FROM json_each(:notes)
CROSS JOIN outbox o ON o.id = value ->> 0
WHERE NOT EXISTS (SELECT 1 FROM events e WHERE e.outbox_id = o.id AND e.cause = value ->> 1)
