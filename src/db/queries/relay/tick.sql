-- Records a run of the relay (a tick) for `/health`, and returns how many mails are still due. The count stops at 1000,
-- which is enough to show a backlog, and leaves out bulk mails that wait to be queued.
--
-- - `doubts` counts the attempts that the provider may have accepted.
-- - `relay_at` is when the relay next checks a mail. It is set only while the mail is waiting or being sent.
-- - `WHERE true` lets SQLite parse ON CONFLICT after a SELECT.
INSERT INTO relay_health (id, last_tick_at, published, settled, remaining, broker_error)
SELECT
  1, :now, :published, :moved,
  (
    SELECT count(*)
    FROM (
      SELECT 1
      FROM outbox INDEXED BY outbox_due_single
      WHERE relay_at IS NOT NULL
        AND (bulk = 0 OR doubts > 0 OR status IN ('enqueued', 'processing'))
        AND relay_at <= :now
      LIMIT 1000
    )
  ),
  :broker_error
WHERE true
ON CONFLICT (id) DO UPDATE
SET
  last_tick_at = excluded.last_tick_at, published = excluded.published, settled = excluded.settled,
  remaining = excluded.remaining,
  -- The queue's last error stays until a publication succeeds, because a tick that queued nothing has not tested the
  -- queue.
  broker_error = coalesce(excluded.broker_error, relay_health.broker_error)
RETURNING remaining
