-- Records a run of the relay. `relay_health` has a single row, from which `/health` learns whether the relay runs and
-- keeps up.
--
-- Returns `remaining`, the number of mails whose check (`relay_at`) is still due after this run. The count stops at
-- 1000, which is enough to show a backlog.
INSERT INTO relay_health (
  id, last_tick_at, published, settled, remaining, broker_error, judged_at, last_sent, last_delivered, next_tick_by
)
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
  :broker_error, :judged_at, iif(:judged_at IS NULL, NULL, {last_sent}),
  iif(:judged_at IS NULL, NULL, {last_delivered}), :now + :tick_ms * 3 / 2
-- `WHERE true` lets SQLite parse ON CONFLICT after a SELECT.
WHERE true
ON CONFLICT (id) DO UPDATE
SET
  last_tick_at = excluded.last_tick_at, published = excluded.published, settled = excluded.settled,
  remaining = excluded.remaining, judged_at = coalesce(:judged_at, judged_at),
  -- A database that fails cannot record that. Its traces are ticks that are missing, and ticks that get through only in
  -- part (:has_failed), which count as missed too. A repeated transaction counts nothing.
  next_tick_by = excluded.next_tick_by, missed_at = iif({missed_ticks} > 0 OR :has_failed, :now, missed_at),
  missed_ticks = {lately_missed_ticks} + (:has_failed AND last_tick_at <> :now),
  last_sent = coalesce(excluded.last_sent, last_sent),
  last_delivered = coalesce(excluded.last_delivered, last_delivered),
  -- A run without an error may have queued nothing, so it does not prove that the queue works again. The last error
  -- stays until the queue accepts messages, when `clear_queue_error.sql` removes it.
  broker_error = coalesce(excluded.broker_error, relay_health.broker_error)
RETURNING remaining
