-- Runs every minute, and releases mails that wait for their app's daily quota, as far as the quota allows. For example,
-- an app may mail 100 recipients, has `used` 70, and has 10 `reserved` for mails that were released but are not sent
-- yet. Mails for 20 more recipients are then released.
--
-- `quota` is an app's item in the JSON list :limits, and `quota_index` is its index there. For a mail `o`:
--
-- - {quota_of_mail} is the index of its quota, or NULL if the quota has been removed from the settings.
-- - {daily_weight} is its cost: its number of recipients, or 0 if it has already been charged today.
-- - {daily_ceiling} is the usage at which it has to wait: the quota minus a share kept for more urgent mail.
WITH owners AS MATERIALIZED (
  -- Step 1: a row for each app that owns waiting mails. `o` is the first mail in its line.
  SELECT
    -- {used_today} is how much of its `quota` the app has used today.
    waiting.name, quota.key AS quota_index, {daily_ceiling} AS first_mail_ceiling, {used_today} AS used,
    {reserved_quota} AS reserved,
    -- Whether one of the API tokens that the app had for this mail is still valid.
    EXISTS (
      SELECT 1
      FROM json_each(coalesce(o.app_tokens, json_array(o.app)))
      WHERE value IN (SELECT value FROM json_each(:valid_api_tokens))
    ) AS has_token
  -- {apps_over_quota} lists the apps with waiting mails, each with the `seq` of its next mail.
  FROM {apps_over_quota} waiting
  CROSS JOIN outbox o ON o.seq = waiting.seq
  LEFT JOIN json_each(:limits) quota ON quota.key = {quota_of_mail}
),
candidates AS (
  -- Step 2: each app's next waiting mails (from the view `outbox_over_limit`), with the quota that is free for each,
  -- and the total cost of the mails ahead of it in the line.
  SELECT
    o.seq,
    -- :rows_max caps the recipients that one run releases for an app, with or without a quota. With a :rows_max of
    -- 50, the example gives min(50, 100 - 70) - 10 = 20.
    iif(quota_index IS NULL, :rows_max, min(:rows_max, {daily_ceiling} - used) - reserved) AS recipients_to_release,
    sum({daily_weight}) OVER (
      PARTITION BY quota_index
      ORDER BY o.bulk, o.priority, o.seq ROWS BETWEEN UNBOUNDED PRECEDING AND 1 PRECEDING
    ) AS recipients_ahead
  FROM owners
  LEFT JOIN json_each(:limits) quota ON quota.key = quota_index
  CROSS JOIN outbox o
    ON o.seq IN (
      SELECT seq
      FROM outbox_over_limit
      WHERE owner = owners.name
      ORDER BY bulk, priority, seq
      LIMIT :rows_max
    )
  WHERE CASE
    -- An app without a quota may have been removed because its token leaked, so the token must still be valid.
    WHEN quota_index IS NULL THEN has_token
    -- At least the app's first mail must fit.
    ELSE used + reserved < first_mail_ceiling
  END
)
-- Step 3: release each mail for which those ahead of it leave some quota.
UPDATE outbox
-- {make_due} makes a mail due now, so that the next periodic check queues it.
SET cause = 'released', {make_due}
-- This index lookup (`> ''` matches every app) skips all the work in the usual case that no mail waits.
WHERE EXISTS (SELECT 1 FROM outbox_over_limit WHERE owner > '')
  AND seq IN (SELECT seq FROM candidates WHERE coalesce(recipients_ahead, 0) < recipients_to_release)
