-- Runs every minute, and raises or updates every alarm whose condition holds. It has two parts:
--
-- 1. `measured` is a list of independent checks. Each gives an alarm's code and a figure, such as ('dead_letters', 3).
--    The figure is usually a count, capped at 1000 to bound its cost, or a delay in ms. 0 or NULL means no alarm.
-- 2. The INSERT at the end stores the alarms, and decides which of them to report.
--
-- Read `UNION ALL SELECT * FROM (` as a plain UNION ALL. The brackets are there only because a Durable Object allows
-- five terms in one compound SELECT.
--
-- Anything that has been waiting since :late_since is late. :told_since is a day ago.
WITH measured (code, figure) AS MATERIALIZED (
  -- How long the oldest due mail has waited.
  -- {earliest_due_except_expiring} is when the longest-waiting unsent mail became due, or NULL.
  SELECT 'rows_late', :now - {earliest_due_except_expiring}

  UNION ALL
  -- How long the oldest mail request that an app inserted into `letterbox` has waited.
  SELECT
    'letters_late',
    -- `seq > 0` is always true, and makes SQLite search an index instead of scanning.
    (SELECT :now - created_at FROM letterbox WHERE closed_at IS NULL AND seq > 0 ORDER BY seq LIMIT 1)

  UNION ALL SELECT * FROM (
  -- :stuck is the number of messages in the queue if the oldest is overdue, and otherwise 0.
  SELECT 'queue_stuck', :stuck

  UNION ALL
  -- The two alarms about daily quotas count apps, not mails, so that a flood does not report them repeatedly.
  -- {near_limits} selects the quotas in :limits that are at least 80% used.
  SELECT 'app_limit_near', (SELECT count(*) FROM {near_limits})
  WHERE :limits <> '[]'

  UNION ALL
  -- {apps_over_quota} lists the apps that have mails waiting for their daily quota.
  SELECT 'app_limit', (SELECT count(DISTINCT app) FROM {apps_over_quota})
  -- `> ''` matches every value, and makes SQLite search an index instead of scanning.
  WHERE EXISTS (SELECT 1 FROM outbox_over_limit WHERE owner > '')
  )

  UNION ALL
  -- High bounce and complaint rates. A rule applies if, from `since` on, at least `sent_min` mails were sent, and at
  -- least `mails_min` of them, and `per_10000` in 10000, were affected. `outbox_rates` has the daily counts.
  SELECT code, max(mails)
  FROM (
    SELECT
      rule.value ->> 'code' AS code, rule.value AS rule,
      sum(r.sent) AS sent,
      sum(iif(rule.value ->> 'code' = 'bounces_high', r.bounced, r.complained)) AS mails
    FROM json_each(:rate_rules) rule
    -- 86400000 is a day in ms.
    CROSS JOIN outbox_rates r ON r.day >= (rule.value ->> 'since') / 86400000
    GROUP BY rule.key
  ) AS period
  WHERE sent >= rule ->> 'sent_min'
    AND mails >= rule ->> 'mails_min'
    AND mails * 10000 >= sent * (rule ->> 'per_10000')
  GROUP BY code

  UNION ALL SELECT * FROM (
  -- :large_mb is the database's size once it has reached DATABASE_ALARM_MB, and otherwise 0.
  SELECT 'database_large', :large_mb

  UNION ALL
  -- The queue's last response was an error, and a due mail is waiting for the queue.
  SELECT
    'queue_refuses',
    (
      SELECT 1
      FROM relay_health
      WHERE broker_error IS NOT NULL
        -- {mail_waits_for_queue} is true if a due mail has yet to be put into the queue.
        AND {mail_waits_for_queue}
    )

  UNION ALL
  -- Unfinished mails (`relay_at` is set) that have had three attempts, and last failed with a provider error.
  SELECT
    'provider_fails',
    (
      SELECT count(*)
      FROM (
        SELECT 1
        FROM outbox INDEXED BY outbox_failing
        WHERE relay_at IS NOT NULL
          AND attempt_count >= 3
          AND last_error IN (SELECT value FROM json_each(:provider_errors))
        LIMIT 1000
      )
      -- A sole provider is not failing if it has accepted or refused another mail in the last minute.
      WHERE :several_providers
        -- {last_settled_at} is when an attempt last ended a mail as sent or failed.
        OR coalesce({last_settled_at}, 0) < :now - 60000
    )

  UNION ALL
  -- Automatic pauses of sending that no operator has lifted (which sets `strikes` to 0).
  SELECT iif(scope LIKE 'provider:%', 'provider_down', 'sending_paused'), count(*)
  FROM pauses
  WHERE set_by = 'system'
    AND strikes > 0
    AND iif(
      scope LIKE 'provider:%',
      -- A provider's pause must have lasted for 30 seconds.
      created_at <= :down_since,
      -- Any other must not be long expired. For a transient fault (in :passing), it must also have lasted a while.
      until > :late_since AND (created_at <= :late_since OR reason NOT IN (SELECT value FROM json_each(:passing)))
    )
  GROUP BY 1

  UNION ALL SELECT * FROM (
  SELECT
    'outcomes_unknown',
    -- {unresolved_mails} selects the mails that may or may not have been sent, and wait for an operator's decision.
    (SELECT count(*) FROM ({unresolved_mails} LIMIT 1000))

  UNION ALL
  -- Unreadable input that waits in the quarantine (`parking`).
  SELECT
    'input_parked',
    (
      SELECT count(*)
      FROM (
        SELECT 1
        FROM parking
        -- Entries from 'outbox' stand for unsent mails, not for input. :quarantined_alarm_at is the alarm's
        -- threshold, or 0 for no alarm.
        WHERE state = 'parked' AND source <> 'outbox' AND :quarantined_alarm_at > 0
        LIMIT 1000
      )
    )

  UNION ALL
  -- Unsent mails that cannot go on without an operator.
  SELECT
    'dead_letters',
    (SELECT count(*) FROM (SELECT 1 FROM outbox WHERE status = 'dead_letter' AND seq > 0 LIMIT 1000))

  UNION ALL
  -- Mails that a provider accepted and then reported as failed.
  SELECT
    'mails_dropped',
    (
      SELECT count(*)
      FROM (SELECT 1 FROM unreached_mails WHERE delivery = 'failed' AND settled_at > :told_since LIMIT 1000)
    )

  UNION ALL SELECT * FROM (
  -- :is_full is 1 if the database is so full that it refuses new mails.
  SELECT 'database_full', :is_full

  UNION ALL
  -- The families (kinds of mail) in which `max_per_recipient` has stopped a mail since :limited_since, an hour
  -- ago. Counting families, not mails, keeps a looping app from triggering report after report.
  SELECT
    'recipient_limit',
    (
      -- List the distinct families by jumping from one to the next in an index.
      WITH RECURSIVE stopped (name) AS (
        SELECT min(family)
        FROM outbox_recipient_counts
        WHERE stopped_at IS NOT NULL
        UNION ALL
        SELECT (
          SELECT min(family)
          FROM outbox_recipient_counts
          WHERE stopped_at IS NOT NULL AND family > name
        )
        FROM stopped
        WHERE name IS NOT NULL
      )
      SELECT count(*)
      FROM stopped
      WHERE EXISTS (SELECT 1 FROM outbox_recipient_counts WHERE family = name AND stopped_at > :limited_since)
    )
  WHERE EXISTS (SELECT 1 FROM outbox_recipient_counts WHERE stopped_at IS NOT NULL AND family > '')

  UNION ALL
  -- {failing_deliveries} is a SELECT ... WHERE of the events that an app's webhook has recently failed to accept.
  SELECT 'webhook_fails', (SELECT count(*) FROM ({failing_deliveries} AND since <= :late_since LIMIT 1000))

  UNION ALL SELECT * FROM (
  -- Mails that reached their deadline after a failed attempt.
  SELECT
    'mails_expired',
    (
      SELECT count(*)
      FROM (
        SELECT 1
        FROM unreached_mails
        WHERE status = 'expired'
          AND settled_at > :told_since
          AND EXISTS (
            SELECT 1
            FROM attempts a
            -- 'window_missed' only means that the deadline had passed, which is no failure of the provider.
            WHERE a.outbox_id = unreached_mails.id AND a.error <> 'window_missed'
          )
        LIMIT 1000
      )
    )

  UNION ALL
  -- Families in which most mails fail: over their last ten failures, fewer than five mails were sent.
  SELECT
    'mails_failing',
    (
      SELECT count(*)
      FROM (
        SELECT 1
        FROM (
          SELECT
            family, settled_at,
            row_number() OVER (PARTITION BY family ORDER BY settled_at DESC) AS place
          FROM (
            SELECT family, status, settled_at
            FROM unreached_mails
            WHERE settled_at > :told_since
            ORDER BY settled_at DESC
            LIMIT 200
          )
          WHERE status = 'failed'
        ) AS failure
        -- Take each family's tenth-latest failure, and check that no fifth mail (OFFSET 4) was sent after it.
        WHERE place = 10
          AND NOT EXISTS (
            SELECT 1
            FROM (
              SELECT family
              FROM outbox INDEXED BY outbox_sent
              WHERE status = 'sent' AND settled_at > failure.settled_at
              LIMIT 1000
            ) AS later
            WHERE later.family = failure.family
            LIMIT 1 OFFSET 4
          )
      )
    )
  )

  UNION ALL
  -- Mails that the last daily count found missing, minus those that an operator has accounted for (`accepted`).
  SELECT
    'rows_missing',
    (
      SELECT max(
        0,
        -- `recorded` is all mails ever stored, and `counted` those that exist or were deleted on purpose.
        recorded - counted - coalesce(
          (SELECT accepted FROM reconciliations WHERE accepted IS NOT NULL ORDER BY day DESC LIMIT 1), 0
        )
      )
      FROM reconciliations
      ORDER BY day DESC
      LIMIT 1
    )
  )))
)
-- Part 2. An alarm is reported when it is new, and again after a day or once its figure has doubled. For example, 3
-- dead letters are reported, a rise to 5 is not, and a rise to 6 is.
--
-- - `told_at` is when the alarm was last reported. Setting it to :now has this run report it.
-- - `told_figure` is the lowest figure since that report.
-- - `unheard` tracks the post to ALARM_URL: 2 is not posted yet, 1 is failed, and 0 is nothing left to post.
INSERT INTO alarms (code, figure, since, seen_at, told_at, told_figure, unheard)
SELECT code, figure, :now, :now, iif(is_deferred, NULL, :now), figure, iif(is_deferred, 0, 2)
-- `is_deferred` delays the report of a queue error until it has lasted, unless the queue is not configured (:no_queue).
FROM (
  SELECT *, code = 'queue_refuses' AND (SELECT broker_error FROM relay_health) IS NOT :no_queue AS is_deferred
  FROM measured
)
WHERE figure <> 0
  -- A delay raises its alarm only once it is long enough to count as late.
  AND (code NOT IN ('rows_late', 'letters_late') OR figure >= :now - :late_since)
  AND (code <> 'input_parked' OR figure >= :quarantined_alarm_at)
ON CONFLICT (code) DO UPDATE
SET
  figure = excluded.figure, seen_at = :now,
  -- The alarm exists already. Report it again, unless it `is_reported` or `is_deferred`.
  (told_figure, told_at, unheard) = (
    SELECT
      iif(is_reported, min(told_figure, excluded.figure), excluded.figure),
      CASE
        WHEN is_reported THEN told_at
        WHEN is_deferred THEN NULL
        ELSE :now
      END,
      CASE
        -- An outstanding post stays outstanding.
        WHEN unheard IN (1, 2) THEN unheard
        WHEN is_reported OR is_deferred THEN 0
        ELSE 2
      END
    FROM (
      SELECT
        -- A queue error that is still too recent to report.
        excluded.told_at IS NULL AND since > :late_since AS is_deferred,
        -- The last report still stands. Delays grow by themselves, so their doubling does not count.
        told_at > :told_since
        AND (excluded.figure < 2 * told_figure OR code IN ('rows_late', 'letters_late')) AS is_reported
    )
  )
