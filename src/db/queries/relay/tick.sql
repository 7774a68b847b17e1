-- Records a run (tick) of the relay (the job that runs every minute) for `/health`, and returns how many mails are
-- still due. The count stops at 1000, which is enough to show a backlog, and leaves out bulk mails that wait to be
-- queued.
--
-- `relay_at` is the time of a mail's next periodic check. It is set only while the mail is waiting or being sent.
INSERT INTO relay_health (id, last_tick_at, published, settled, remaining, broker_error)
SELECT
  -- :published counts the mails that this run queued, and :moved (stored as `settled`) those whose state it changed
  -- without queueing them. :broker_error is the queue's error, if it reported one.
  1, :now, :published, :moved,
  (
    SELECT count(*)
    FROM (
      SELECT 1
      FROM outbox INDEXED BY outbox_due_single
      WHERE relay_at IS NOT NULL
        -- {skips_bulk_admission} is the index's condition. It leaves out mass mailings that wait to be queued.
        AND {skips_bulk_admission}
        AND relay_at <= :now
      LIMIT 1000
    )
  ),
  :broker_error
-- `WHERE true` lets SQLite parse ON CONFLICT after a SELECT.
WHERE true
ON CONFLICT (id) DO UPDATE
SET
  last_tick_at = excluded.last_tick_at, published = excluded.published, settled = excluded.settled,
  remaining = excluded.remaining,
  -- The queue's last error stays until a publication succeeds, because a tick that queued nothing has not tested the
  -- queue.
  broker_error = coalesce(excluded.broker_error, relay_health.broker_error)
RETURNING remaining
