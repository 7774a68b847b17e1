-- Lists why mails are not being sent, for the dashboard and `sealpost status`. A result row says, for example, "40
-- mails have been paused since 09:00, and here is the id of one".
--
-- `affected` collects a row for each affected mail, and the final SELECT groups them. `category` is the kind of
-- problem, `cause` its exact code, and `since` when it began.
--
-- There are eight sources, and at most :rows_max mails are read from each. A Durable Object allows only five terms in a
-- UNION, so the five sources that need fewer columns are combined first, in `more_affected`.
--
-- The conditions `seq > 0` and `> ''` exclude nothing. They make SQLite search an index instead of scanning.
WITH due AS (
  SELECT *, last_error IN (SELECT value FROM json_each(:provider_errors)) AS is_failing
  -- The view `owed_mails` has the unsent mails that are not held back on purpose. `owed_since` is when each is due.
  FROM (SELECT * FROM owed_mails WHERE owed_since <= :now ORDER BY owed_since LIMIT :rows_max)
),
more_affected (category, cause, family, id, since) AS (
  -- Unsent mails that wait for an operator. The category is where the fault lay: 'pipeline' or 'recipient'.
  SELECT dead_class, cause, family, id, updated_at
  FROM (SELECT * FROM outbox WHERE status = 'dead_letter' AND seq > 0 ORDER BY seq LIMIT :rows_max)
  UNION ALL
  -- Mails that may or may not have been sent.
  SELECT 'unknown', cause, family, id, updated_at
  FROM (
    SELECT *
    FROM outbox
    -- {unresolved_mails} selects the unknown mails that wait for a person's decision.
    WHERE seq IN ({unresolved_mails} LIMIT :rows_max)
  )
  UNION ALL
  -- Mails that wait for their app's daily quota.
  SELECT 'limited', 'app_limit', family, id, created_at
  FROM (SELECT * FROM outbox_over_limit WHERE owner > '' LIMIT :rows_max)
  UNION ALL
  SELECT 'quota', cause, family, id, created_at FROM (SELECT * FROM {quota_backlog} LIMIT :rows_max)
  UNION ALL
  -- Mails whose events could not be posted to their app.
  SELECT 'webhook', 'webhook_fails', NULL AS family, e.outbox_id, min(failing.since)
  -- {failing_deliveries} is a SELECT ... WHERE of the events that an app's webhook has recently failed to accept.
  FROM ({failing_deliveries} LIMIT :rows_max) AS failing
  CROSS JOIN events e ON e.seq = failing.event_seq
  GROUP BY e.outbox_id
),
affected AS (
  -- Mails that are failing with a provider error, or are late: due since :late_since, which is two minutes ago.
  SELECT
    iif(is_failing, 'failing', 'late') AS category,
    iif(is_failing, last_error, cause) AS cause,
    -- What is paused or switched off: a family, a provider, or '*' for all mail.
    NULL AS scope,
    -- Why a pause began, and when it ends.
    NULL AS reason, NULL AS until,
    family, id,
    -- A failing mail counts from when the provider may first have seen it (`window_anchor_at`).
    iif(is_failing, coalesce(window_anchor_at, owed_since), owed_since) AS since,
    -- When the mail was last put off. Its next attempt may be under way.
    iif(cause = last_error OR is_failing IS NOT 1, updated_at, (
      SELECT at FROM events WHERE outbox_id = due.id AND from_status = 'processing' ORDER BY seq DESC LIMIT 1
    )) AS failed_at
  FROM due
  -- A mail that a provider's sandbox refused ('testing_recipient') counts as late at once.
  WHERE is_failing OR cause = 'testing_recipient' OR owed_since <= :late_since
  UNION ALL
  -- Pauses, with the mails that they hold. A pause without mails gives one row whose `id` is NULL, and counts 0 mails.
  SELECT
    'paused' AS category, 'paused' AS cause, pause.scope, pause.reason, pause.until, mail.family, mail.id,
    pause.created_at AS since, NULL AS failed_at
  FROM pauses pause
  LEFT JOIN (SELECT family, id FROM paused_mails WHERE family > '' ORDER BY family, seq LIMIT :rows_max) AS mail
    -- A mail counts under one pause only: that of all mail if there is one, and otherwise that of its family.
    ON pause.scope = '*'
      OR (pause.scope = mail.family AND NOT EXISTS (SELECT 1 FROM pauses WHERE scope = '*' AND strikes > 0))
  -- Skip a lifted pause (`strikes` is 0). A provider's diverts mail even after it has run out.
  WHERE pause.strikes > 0
    AND (
      pause.until > :now OR mail.id IS NOT NULL OR pause.scope LIKE 'provider:%'
      OR pause.scope IN (SELECT value FROM json_each(:troubled_scopes))
    )
  UNION ALL
  -- Mails of families whose sending is switched off, among the unfinished mails that are next in line.
  SELECT 'held', cause, family AS scope, NULL AS reason, NULL AS until, family, id, owed_since, NULL AS failed_at
  FROM (SELECT * FROM open_mails ORDER BY relay_at, seq LIMIT :rows_max)
  WHERE cause = 'held'
  UNION ALL
  SELECT category, cause, NULL AS scope, NULL AS reason, NULL AS until, family, id, since, NULL AS failed_at
  FROM more_affected
)
SELECT
  category, cause, scope, reason, until,
  count(id) AS mails,
  min(since) AS since,
  -- Bulk mail that a pause keeps out of the queue has no stored cause, and is not counted.
  coalesce(min(id), iif(
    scope = '*',
    (SELECT id FROM bulk_waiting WHERE family > '' ORDER BY family, relay_at LIMIT 1),
    (SELECT id FROM bulk_waiting WHERE family = scope ORDER BY relay_at LIMIT 1)
  )) AS example,
  -- The family, if all the mails have the same.
  iif(min(family) = max(family), min(family), NULL) AS family,
  (
    -- The mail whose failure began an automatic pause.
    SELECT outbox_id
    FROM pauses pause
    WHERE category = 'paused' AND pause.scope = affected.scope AND set_by = 'system'
  ) AS caused_by,
  coalesce(until <= :now, 0) AS has_run_out,
  min(
    category IN ('late', 'recipient')
    AND EXISTS (SELECT 1 FROM outbox o WHERE o.id = affected.id AND {blames_address})
  ) AS is_address_trouble,
  -- Whether a provider has responded to another mail since the last of these failed.
  -- {last_settled_at} is when an attempt last ended a mail as sent or failed.
  max(failed_at) < {last_settled_at} AS responds_again
FROM affected
GROUP BY category, cause, scope
ORDER BY since, cause, scope
LIMIT 100
