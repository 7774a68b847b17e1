-- Lists the newest :rows_max changes of a mail's state, the oldest first. The view `outbox_first_events` supplies the
-- recording and the first queueing, which usually have no row in `events`.
--
-- In `events`, `news` is the type of a provider event or unsubscription, and NULL for a change of state.
SELECT from_status, to_status, cause, replay_batch, at
FROM (
  SELECT seq, from_status, to_status, cause, replay_batch, at
  FROM events
  WHERE outbox_id = :id AND news IS NULL
  UNION ALL
  SELECT seq, from_status, to_status, cause, NULL, at
  FROM outbox_first_events
  WHERE outbox_id = :id
  ORDER BY seq DESC
  LIMIT :rows_max
) AS history
ORDER BY seq
