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
-- 'mails_failing' counts families, and the other stalls count mails.
SELECT code, iif(code = 'mails_failing', count(DISTINCT family), sum(mails))
FROM stalls
GROUP BY code

UNION ALL
-- Pauses that Sealpost has set itself after failures, either of one provider or of sending. `strikes` is 0 once a pause
-- has been lifted. Partial pauses count as one, since one fault sets them for family after family.
SELECT
  iif(scope LIKE 'provider:%', 'provider_down', 'sending_paused'),
  count(DISTINCT iif({is_partial_pause}, '', scope))
FROM pauses
WHERE set_by = 'system'
  AND strikes > 0
  AND CASE
    -- :down_since is 30 seconds ago. A single error needs no alarm, although its pause stays until the next mail.
    WHEN scope LIKE 'provider:%'
      THEN iif(
        reason IN (SELECT value FROM json_each(:outage_reasons)),
        strikes > 1 AND created_at <= :now - :stall_ms,
        created_at <= :down_since
      )
    -- :late_since is ten minutes ago. A pause that needs a person counts at once, and until something refutes it.
    WHEN reason NOT IN (SELECT value FROM json_each(:transient_reasons))
      THEN (until > :late_since OR {is_pause_unrefuted}) AND NOT {is_pause_of_reported_stall}
    -- An outage is reported as a stall. Another transient fault counts after ten minutes, if it is no stall.
    ELSE reason NOT IN (SELECT value FROM json_each(:outage_reasons))
      AND until > :late_since AND created_at <= :late_since
      AND NOT EXISTS (
        SELECT 1 FROM stalls s
        WHERE s.app = ''
          AND s.scope IN (pauses.scope, coalesce(:providers ->> pauses.scope, :providers ->> 'USUAL'))
      )
  END
GROUP BY 1
