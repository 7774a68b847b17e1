-- Lists why mails are not being sent, for the dashboard and `sealpost causes`. A result row says, for example, "40
-- mails have been paused since 09:00, and here is the id of one".
--
-- `affected` collects a row for each affected mail, reading at most :rows_max from each source, and the final SELECT
-- groups them. Its columns are NULL where they do not apply:
--
-- - `category`, `cause`: the kind of problem, and its exact code.
-- - `scope`: what is paused or switched off: a family (kind of mail), a provider, or '*' for all mail.
-- - `reason`, `until`: why a pause began, and when it ends.
-- - `family`, `id`: the mail.
-- - `since`, `failed_at`: when the problem began, and when the mail last failed.
WITH affected (category, cause, scope, reason, until, family, id, since, failed_at) AS (
  -- Mails that are failing with a provider error, or are late. The view `owed_mails` has the unsent mails that are not
  -- held back on purpose, and `owed_since` is when each is due.
  SELECT
    iif(is_failing, 'failing', 'late'), iif(is_failing, last_error, cause), NULL, NULL, NULL, family, id,
    -- A failing mail counts from when the provider may first have seen it (`window_anchor_at`).
    iif(is_failing, coalesce(window_anchor_at, owed_since), owed_since),
    -- `failed_at` is known only if the error was the mail's latest change.
    iif(cause = last_error, updated_at, NULL)
  FROM (
    SELECT *, last_error IN (SELECT value FROM json_each(:provider_errors)) AS is_failing
    FROM (SELECT * FROM owed_mails WHERE owed_since <= :now ORDER BY owed_since LIMIT :rows_max)
  )
  -- A mail that a provider's sandbox refused ('testing_recipient') counts as late at once.
  WHERE is_failing OR cause = 'testing_recipient' OR owed_since <= :late_since
  UNION ALL
  -- Pauses, with the mails that they hold.
  SELECT 'paused', 'paused', p.scope, p.reason, p.until, mail.family, mail.id, p.created_at, NULL
  FROM pauses p
  -- `> ''` matches every value, and makes SQLite search an index instead of scanning.
  LEFT JOIN (SELECT family, id FROM paused_mails WHERE family > '' ORDER BY family, seq LIMIT :rows_max) AS mail
    -- While all mail is paused, a mail counts under that pause only.
    ON p.scope = '*' OR (p.scope = mail.family AND NOT EXISTS (SELECT 1 FROM pauses WHERE scope = '*'))
  -- Skip a lifted pause (`strikes` is 0). An expired one is still shown if it holds mails or concerns a provider.
  WHERE p.strikes > 0 AND (p.until > :now OR mail.id IS NOT NULL OR p.scope LIKE 'provider:%')
  UNION ALL
  -- Mails of families whose sending is switched off, among the unfinished mails that are next in line.
  SELECT 'held', cause, family, NULL, NULL, family, id, owed_since, NULL
  FROM (SELECT * FROM open_mails ORDER BY relay_at, seq LIMIT :rows_max)
  WHERE cause = 'held'
  UNION ALL
  -- Unsent mails that wait for an operator. The category is where the fault lay: 'pipeline' or 'recipient'.
  SELECT dead_class, cause, NULL, NULL, NULL, family, id, updated_at, NULL
  -- `seq > 0` is always true, and makes SQLite search an index instead of scanning.
  FROM (SELECT * FROM outbox WHERE status = 'dead_letter' AND seq > 0 ORDER BY seq LIMIT :rows_max)
  UNION ALL
  -- The remaining parts are nested, because a Durable Object allows only five terms in a compound SELECT.
  SELECT *
  FROM (
    -- Mails that may or may not have been sent.
    SELECT 'unknown', cause, NULL, NULL, NULL, family, id, updated_at, NULL
    FROM (
      SELECT *
      FROM outbox
      WHERE status = 'unknown' AND resolved_at IS NULL AND seq > 0
      ORDER BY seq
      LIMIT :rows_max
    )
    UNION ALL
    -- Mails that wait for their app's daily quota.
    SELECT 'limited', 'app_limit', NULL, NULL, NULL, family, id, created_at, NULL
    FROM (SELECT * FROM outbox_over_limit WHERE owner > '' LIMIT :rows_max)
    UNION ALL
    -- Mails whose events could not be posted to their app.
    SELECT 'webhook', 'webhook_fails', NULL, NULL, NULL, NULL, e.outbox_id, min(failing.since), NULL
    -- {failing_deliveries} is a SELECT ... WHERE of the events that an app's webhook has recently failed to accept.
    FROM ({failing_deliveries} LIMIT :rows_max) AS failing
    CROSS JOIN events e ON e.seq = failing.event_seq
    GROUP BY e.outbox_id
  )
)
SELECT
  category, cause, scope, reason, until,
  count(id) AS mails,
  min(since) AS since,
  min(id) AS example,
  -- The family, if all the mails have the same.
  iif(min(family) = max(family), min(family), NULL) AS family,
  (
    -- The mail whose failure began an automatic pause.
    SELECT outbox_id
    FROM pauses p
    WHERE category = 'paused' AND p.scope = affected.scope AND set_by = 'system'
  ) AS caused_by,
  coalesce(until <= :now, 0) AS has_run_out,
  -- Whether a provider has responded to another mail since the last of these failed.
  -- {last_settled_at} is when an attempt last ended a mail as sent or failed.
  max(failed_at) < {last_settled_at} AS responds_again
FROM affected
GROUP BY category, cause, scope
ORDER BY since, cause, scope
LIMIT 100
