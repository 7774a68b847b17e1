-- Runs every minute, and raises or updates every alarm whose condition holds.
--
-- An alarm is reported when it is new, and again after a day or once its figure has doubled. For example, 3 dead
-- letters are reported, a rise to 5 is not, and a rise to 6 is. These columns of `alarms` keep track:
--
-- - `told_at` is when the alarm was last reported. Setting it to :now has this run report it.
-- - `told_figure` is the lowest figure since that report.
-- - `unheard` tracks the post to ALARM_URL: 2 is not posted yet, 1 is failed, and 0 is nothing left to post.
WITH measured (code, figure) AS MATERIALIZED (
  -- Each check gives a row such as ('dead_letters', 3). The figure is a delay in ms, or a count, usually capped at 1000
  -- to bound its cost. The checks come in groups, because a Durable Object allows five terms in a compound SELECT.
  SELECT * FROM ({waiting_alarms})
  UNION ALL SELECT * FROM ({service_alarms})
  UNION ALL SELECT * FROM ({operator_alarms})
  UNION ALL SELECT * FROM ({undelivered_alarms})
),
raised AS (
  SELECT
    *,
    -- A queue error is reported only once it has lasted, unless the queue is not configured (:no_queue).
    code = 'queue_refuses' AND (SELECT broker_error FROM relay_health) IS NOT :no_queue AS starts_silent
  FROM measured
  WHERE figure <> 0
    -- A delay raises its alarm only once it is long enough to count as late.
    AND (code NOT IN ('rows_late', 'letters_late') OR figure >= :now - :late_since)
    AND (code <> 'input_parked' OR figure >= :quarantined_alarm_at)
)
INSERT INTO alarms (code, figure, since, seen_at, told_at, told_figure, unheard)
SELECT code, figure, :now, :now, iif(starts_silent, NULL, :now) AS told_at, figure, iif(starts_silent, 0, 2) AS unheard
FROM raised
-- `WHERE true` lets SQLite parse ON CONFLICT after a SELECT.
WHERE true
ON CONFLICT (code) DO UPDATE
SET
  figure = excluded.figure, seen_at = :now,
  -- The alarm exists already. It is reported again, except in two cases:
  -- - `last_report_stands`: the last report is less than a day old, and the figure has not doubled.
  -- - `is_still_silent`: the alarm `starts_silent`, and has not lasted long enough yet.
  (told_figure, told_at, unheard) = (
    SELECT
      iif(last_report_stands, min(told_figure, excluded.figure), excluded.figure),
      CASE
        WHEN last_report_stands THEN told_at
        WHEN is_still_silent THEN NULL
        ELSE :now
      END,
      CASE
        -- An outstanding post stays outstanding.
        WHEN unheard IN (1, 2) THEN unheard
        WHEN last_report_stands OR is_still_silent THEN 0
        ELSE 2
      END
    FROM (
      SELECT
        -- Only the proposed row (`excluded`) is visible here. It has no `told_at` if the alarm `starts_silent`.
        excluded.told_at IS NULL AND since > :late_since AS is_still_silent,
        -- Delays grow by themselves, so their doubling does not count.
        told_at > :day_ago
        AND (excluded.figure < 2 * told_figure OR code IN ('rows_late', 'letters_late')) AS last_report_stands
    )
  )
