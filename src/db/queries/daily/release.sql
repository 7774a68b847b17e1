-- Makes mails that wait for their app's daily quota due again, as far as the quota allows. It runs every minute. For
-- example, if an app may use 100, has used 70, and has 10 released but not yet sent, mails for 20 more recipients are
-- released.
--
-- `rule` is an app's quota in the JSON list :limits, and `position` is its index there. The view `outbox_over_limit`
-- lists the waiting mails by app (`owner`).
--
-- `> ''` matches every value, and makes SQLite search an index instead of scanning.
WITH owners AS MATERIALIZED (
  -- Step 1: each app with waiting mails, its usage, and the recipients that were released earlier but are not yet
  -- counted in that usage (`reserved`). Outside the subquery for `reserved`, `o` is the app's first waiting mail.
  SELECT
    -- {daily_ceiling} is the usage at which `o` has to wait: the quota minus a reserve for more urgent mail.
    -- {used_today} is how much of the quota `rule` the app has used today.
    waiting.name, rule.key AS position, {daily_ceiling} AS first_ceiling, {used_today} AS used,
    (
      -- {daily_weight} is the mail's number of recipients, or 0 if it has already been counted today.
      SELECT coalesce(sum({daily_weight}), 0)
      FROM outbox_daily_counts reservation
      CROSS JOIN outbox o ON o.id = reservation.name
      -- {quota_of_mail} is the index in :limits of the quota that applies to `o`, or NULL if none does.
      WHERE reservation.kind = 'released' AND {quota_of_mail} = rule.key
    ) AS reserved,
    -- Whether one of the API tokens that the app had for this mail is still valid (in :tokens).
    EXISTS (
      SELECT 1
      FROM json_each(coalesce(o.app_tokens, json_array(o.app)))
      WHERE value IN (SELECT value FROM json_each(:tokens))
    ) AS has_token
  -- {apps_over_quota} lists the apps with waiting mails, each with the `seq` of its next mail.
  FROM {apps_over_quota} waiting
  CROSS JOIN outbox o ON o.seq = waiting.seq
  LEFT JOIN json_each(:limits) rule ON rule.key = {quota_of_mail}
),
candidates AS (
  -- Step 2: the apps' next mails, each with the free quota and the recipients `ahead` of it.
  SELECT
    o.seq,
    -- :rows_max caps the recipients that one run releases for an app, with or without a quota.
    coalesce(min(:rows_max, {daily_ceiling} - used) - reserved, :rows_max) AS free_quota,
    sum({daily_weight}) OVER (
      PARTITION BY owners.position
      ORDER BY o.bulk, o.priority, o.seq ROWS BETWEEN UNBOUNDED PRECEDING AND 1 PRECEDING
    ) AS ahead
  FROM owners
  LEFT JOIN json_each(:limits) rule ON rule.key = owners.position
  CROSS JOIN outbox o
    ON o.seq IN (
      SELECT seq
      FROM outbox_over_limit
      WHERE owner = owners.name
      ORDER BY bulk, priority, seq
      LIMIT :rows_max
    )
  -- Skip an app if not even its first mail fits. The comparison is NULL if the app has no quota any more. The app may
  -- then have been removed because its token leaked, so its mails are released only if the token is still valid.
  WHERE coalesce(first_ceiling > used + reserved, has_token)
)
UPDATE outbox
-- {make_due} makes a mail due now, so that the next periodic check queues it.
SET cause = 'released', {make_due}
-- The first condition skips all the work in the usual case that no mail waits.
WHERE EXISTS (SELECT 1 FROM outbox_over_limit WHERE owner > '')
  AND seq IN (SELECT seq FROM candidates WHERE coalesce(ahead, 0) < free_quota)
