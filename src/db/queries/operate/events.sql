-- The newest changes of a mail's state, oldest first.
SELECT from_status, to_status, cause, replay_batch, at
FROM (SELECT seq, from_status, to_status, cause, replay_batch, at FROM events WHERE outbox_id = :id AND news IS NULL
  UNION ALL SELECT seq, from_status, to_status, cause, NULL, at FROM outbox_first_events WHERE outbox_id = :id
  ORDER BY seq DESC LIMIT :rows_max) AS history
ORDER BY seq
