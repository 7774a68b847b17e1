-- Runs every minute, and raises or updates every alarm whose condition holds.
--
-- Each alarm has a `figure`, which is a count or a delay in ms. Whether this run reports it to the operators depends on
-- the case:
--
-- - A new alarm is reported at once.
-- - The exception is 'queue_refuses', since a queue may recover by itself. That alarm stays silent until it is ten
--   minutes old. :late_since is ten minutes ago.
-- - A report stands for a day, or until the count has doubled from its lowest value since. Then the alarm is reported
--   again. After a report of 3, a rise to 5 is not reported, but a rise to 6 is. So is a fall to 1 and a rise to 2.
--
-- These columns of `alarms` keep track:
--
-- - `since` is when the alarm was raised, and `seen_at` is when its condition last held.
-- - `told_at` is when the alarm was last reported. Setting it to :now has this run report it.
-- - `told_figure` is the lowest figure since that report.
-- - `unheard` says whether the report must still be posted to the operators' webhook: 0 is no, 1 is yes because the
--   post failed, and 2 is yes because it has not been tried.
WITH stalls AS MATERIALIZED (SELECT * FROM outbox_stalls WHERE ended_at IS NULL),
further_causes AS (
  SELECT code, scope, found_at FROM stalls
  UNION ALL
  SELECT 'sending_paused', scope, created_at
  FROM pauses
  WHERE set_by = 'system' AND strikes > 0 AND scope NOT LIKE 'provider:%' AND NOT {is_partial_pause}
    AND reason NOT IN (SELECT value FROM json_each(:transient_reasons))
),
measured (code, figure) AS MATERIALIZED (
  -- Each check gives a row such as ('dead_letters', 3). The checks come in groups, because a Durable Object allows only
  -- five terms in a compound SELECT.
  SELECT * FROM ({waiting_alarms})
  UNION ALL SELECT * FROM ({service_alarms})
  UNION ALL SELECT * FROM ({operator_alarms})
  UNION ALL SELECT * FROM ({undelivered_alarms})
  UNION ALL SELECT 'day_rows_low', 1 WHERE :are_rows_low
),
raised AS (
  SELECT
    *,
    -- A queue that is not configured (:no_queue) cannot recover by itself, so that error is reported at once.
    code = 'queue_refuses' AND (SELECT broker_error FROM relay_health) IS NOT :no_queue AS starts_silent
  FROM measured
  WHERE figure <> 0
    -- These two figures are the delays of the oldest due mail and the oldest mail request. Under ten minutes is fine.
    AND (code NOT IN ('rows_late', 'letters_late') OR figure >= :now - :late_since)
    -- This figure counts the unreadable inputs in quarantine, and :quarantined_alarm_at is its threshold.
    AND (code <> 'input_parked' OR figure >= :quarantined_alarm_at)
)
INSERT INTO alarms (code, figure, since, seen_at, told_at, told_figure, unheard, apps, began_at)
SELECT
  code, figure, :now, :now, iif(starts_silent, NULL, :now) AS told_at, figure, iif(starts_silent, 0, 2) AS unheard,
  -- What a stall concerns, such as "sign_in_code (refused_by_server)".
  (
    SELECT coalesce(replace(group_concat(DISTINCT named), ',', ', '), 'all mail (' || max(reason) || ')')
    FROM (
      SELECT
        reason,
        CASE
          WHEN scope NOT LIKE 'provider:%' THEN iif(family = '', 'an invalid family name', family)
          WHEN code <> 'provider_fails' THEN NULL
          WHEN EXISTS (SELECT 1 FROM json_each(:providers) WHERE value <> scope)
            THEN replace(scope, 'provider:', 'all mail through ')
          ELSE 'all mail'
        END
          || iif(app = '', '', ' from the app ' || app) || ' (' || reason || ')' AS named
      FROM stalls
      WHERE stalls.code = raised.code
      ORDER BY since DESC
      LIMIT 8
    )
  ),
  CASE
    WHEN code IN ('rows_late', 'letters_late') THEN :now - figure
    WHEN code = 'provider_down' THEN (SELECT max(created_at) FROM pauses WHERE scope LIKE 'provider:%' AND strikes > 0)
    ELSE (SELECT min(since) FROM stalls WHERE stalls.code = raised.code)
  END
FROM raised
-- `WHERE true` lets SQLite parse ON CONFLICT after a SELECT.
WHERE true
ON CONFLICT (code) DO UPDATE
SET
  figure = excluded.figure, seen_at = :now, apps = coalesce(excluded.apps, apps),
  -- The alarm exists already. Plain column names refer to its stored row, and `excluded` to the row proposed above.
  -- It is reported now, unless the `last_report_stands` or it `is_still_silent`.
  (told_figure, told_at, unheard) = (
    SELECT
      iif(last_report_stands, min(told_figure, excluded.figure), excluded.figure),
      CASE
        WHEN last_report_stands THEN told_at
        WHEN is_still_silent THEN NULL
        ELSE :now
      END,
      CASE
        -- An earlier report has yet to be posted.
        WHEN unheard IN (1, 2) THEN unheard
        WHEN last_report_stands OR is_still_silent THEN 0
        ELSE 2
      END
    FROM (
      SELECT
        -- `starts_silent` is out of scope here, but it is true exactly if the proposed row has no `told_at`.
        excluded.told_at IS NULL AND since > :late_since AS is_still_silent,
        -- Delays, and the mails behind a stall, grow by themselves, so their doubling does not count.
        told_at > :day_ago
        -- A further stall, or a further pause that needs a person, is news too: at once if it is of a provider or of
        -- all mail, and otherwise at most once an hour.
        AND NOT EXISTS (
          SELECT 1 FROM further_causes c
          WHERE +c.code = excluded.code AND found_at > told_at
            AND (scope = '*' OR scope LIKE 'provider:%' OR told_at <= :now - 3600000)
        )
        AND (
          excluded.figure < 2 * told_figure
          OR code IN ('rows_late', 'letters_late', 'mails_expired')
          OR code IN ('provider_fails', 'sender_refused', 'requests_refused')
        ) AS last_report_stands
    )
  )
