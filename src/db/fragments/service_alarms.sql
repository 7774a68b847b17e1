-- Query: five independent checks for trouble with the services that sending needs: provider, database and queue.
-- Each gives an alarm's code and a figure. If all is well, it gives no row, or the figure 0 or NULL.

-- High bounce and complaint rates. For each rule in :rate_rules, the inner query adds up the daily counts from the
-- rule's `since` on: the mails `sent`, and the `mails` that bounced or drew a complaint. The rule raises its alarm if
-- their share reaches `per_10000`. Its two minimums keep a handful of mails from doing so.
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

UNION ALL
-- :large_mb is the database's size once it has reached DATABASE_ALARM_MB, and otherwise 0.
SELECT 'database_large', :large_mb

UNION ALL
-- The queue's last response was an error, and a due mail is waiting for the queue.
-- {mail_waits_for_queue} is true if a due mail has yet to be put into the queue.
SELECT 'queue_refuses', (SELECT 1 FROM relay_health WHERE broker_error IS NOT NULL AND {mail_waits_for_queue})

UNION ALL
-- Unfinished mails (`relay_at` is set) that have had three attempts, and last failed with a provider error.
SELECT 'provider_fails', count(*)
FROM (
  SELECT 1
  FROM outbox INDEXED BY outbox_failing
  WHERE relay_at IS NOT NULL
    AND attempt_count >= 3
    AND last_error IN (SELECT value FROM json_each(:provider_errors))
  LIMIT 1000
)
-- These mails count only if nothing shows that their provider works again. A response to any mail in the last minute
-- shows that, unless there are several providers, because it may then have come from another.
WHERE :several_providers
  -- {last_settled_at} is when an attempt last ended a mail as sent or failed.
  OR coalesce({last_settled_at}, 0) < :now - 60000

UNION ALL
-- Pauses that Sealpost has set itself after failures, either of one provider or of sending. `strikes` is 0 once a pause
-- has been lifted.
SELECT iif(scope LIKE 'provider:%', 'provider_down', 'sending_paused'), count(*)
FROM pauses
WHERE set_by = 'system'
  AND strikes > 0
  AND CASE
    -- :down_since is 30 seconds ago. A single error needs no alarm, although its pause stays until the next mail.
    WHEN scope LIKE 'provider:%'
      THEN created_at <= :down_since AND (strikes > 1 OR reason NOT IN (SELECT value FROM json_each(:outage_reasons)))
    -- :late_since is ten minutes ago, and a pause that ran out before then is ignored. A transient fault ends without
    -- an operator, so its pause counts only once it is ten minutes old. Any other counts at once.
    ELSE until > :late_since
      AND (created_at <= :late_since OR reason NOT IN (SELECT value FROM json_each(:transient_reasons)))
  END
GROUP BY 1
