-- The newest changes of a mail's state, oldest first.
SELECT from_status, to_status, cause, replay_batch, at
FROM (SELECT * FROM events WHERE outbox_id = :id AND news IS NULL ORDER BY seq DESC LIMIT :rows_max)
ORDER BY seq
