-- Assignments that renew the state which an original shares with the mails sent in its place.
first_id = id,
id_status = (SELECT w.status FROM outbox_weights w WHERE w.first_id = outbox.id ORDER BY w.weight DESC LIMIT 1)
