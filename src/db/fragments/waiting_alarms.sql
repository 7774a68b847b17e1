-- Query: five independent checks for mails that are kept waiting, by a backlog or a daily quota.
-- Each gives an alarm's code and a figure, which is 0 or NULL if all is well.

-- How long the oldest due mail has waited.
-- {earliest_due_except_expiring} is when the longest-waiting unsent mail became due, or NULL.
SELECT 'rows_late', :now - {earliest_due_except_expiring}
-- The stall of the late mails' provider is the cause, and has the alarm, unless this one was there first.
WHERE NOT EXISTS (SELECT 1 FROM stalls WHERE scope LIKE 'provider:%')
  OR EXISTS (SELECT 1 FROM alarms WHERE code = 'rows_late' AND since < :now)
  OR EXISTS (
    SELECT 1
    FROM (SELECT id, owed_since FROM owed_mails WHERE owed_since <= :late_since ORDER BY owed_since DESC LIMIT 50)
    CROSS JOIN outbox USING (id)
    WHERE {provider_of_family} NOT IN (SELECT scope FROM stalls)
  )

UNION ALL
-- How long the oldest mail request that an app inserted into `letterbox` has waited.
SELECT
  'letters_late',
  -- `seq > 0` is always true, and makes SQLite search an index instead of scanning.
  (SELECT :now - created_at FROM letterbox WHERE closed_at IS NULL AND seq > 0 ORDER BY seq LIMIT 1)

UNION ALL
-- :stuck_messages is the number of messages in the queue if the oldest is overdue, and otherwise 0. A message
-- that consumers keep putting off grows old too, so some mail must also be waiting for a consumer.
SELECT 'queue_stuck', :stuck_messages
WHERE :stuck_messages > 0
  AND EXISTS (
    SELECT 1
    FROM (SELECT id, owed_since FROM owed_mails WHERE owed_since <= :now - 120000 ORDER BY owed_since LIMIT 1000)
    CROSS JOIN outbox o USING (id)
    WHERE o.status = 'enqueued' AND (o.claim_count = 0 OR o.updated_at <= :now - 120000)
  )

UNION ALL
-- The two alarms about daily quotas count apps, not mails, so that a flood does not report them repeatedly.
-- {near_limits} selects the quotas in :limits that are at least 80% used.
SELECT 'app_limit_near', (SELECT count(*) FROM {near_limits})
WHERE :limits <> '[]'

UNION ALL
-- {apps_over_quota} lists the apps that have mails waiting for their daily quota.
SELECT 'app_limit', (SELECT count(DISTINCT app) FROM {apps_over_quota})
-- The count is skipped if the view of those mails is empty. `owner > ''` is always true, and makes SQLite search an
-- index instead of scanning.
WHERE EXISTS (SELECT 1 FROM outbox_over_limit WHERE owner > '')
