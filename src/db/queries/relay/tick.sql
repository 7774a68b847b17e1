-- Records the tick. Mails that are still due are counted up to 1000, which is enough to show a backlog. The queue's
-- last error stays until a publication succeeds, because a tick that published nothing knows nothing about the queue.
INSERT INTO relay_health (id, last_tick_at, published, settled, remaining, broker_error)
SELECT 1, :now, :published, :moved,
  (SELECT count(*)
    FROM (SELECT 1 FROM outbox INDEXED BY outbox_due_single
      WHERE relay_at IS NOT NULL AND (bulk = 0 OR doubts > 0 OR status IN ('enqueued', 'processing'))
        AND relay_at <= :now
      LIMIT 1000)),
  :broker_error
WHERE true
ON CONFLICT (id) DO UPDATE SET
  last_tick_at = excluded.last_tick_at, published = excluded.published, settled = excluded.settled,
  remaining = excluded.remaining, broker_error = coalesce(excluded.broker_error, relay_health.broker_error)
RETURNING remaining
