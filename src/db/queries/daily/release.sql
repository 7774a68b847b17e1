-- Runs every minute, and releases mails that wait for their app's daily quota, as far as the quota allows. For example,
-- an app may mail 100 recipients a day, has `used` 70, and has 10 `reserved` for mails that were released but are not
-- sent yet. Mails for 20 more recipients are then released.
--
-- An app's mails wait in a line: bulk mail last, and otherwise by priority and arrival (`seq`). Mails may also still
-- wait for a quota that has since been removed from the settings. They are released if their app's token is valid.
--
-- Names in braces are shared SQL fragments. They read two aliases: `o` is a mail, and `quota` is its app's item in the
-- JSON list :limits.
--
-- - {quota_of_mail} is the index of that item (`quota.key`), or NULL if the quota has been removed.
-- - {daily_weight} is the mail's cost: its number of recipients, or 0 if it has already been charged today.
-- - {daily_ceiling} is the usage at which the mail has to wait: the quota minus any share kept for more urgent mail.
WITH owners AS MATERIALIZED (
  -- Step 1: a row for each owner, which is an app with waiting mails. `o` is the first mail in its line.
  SELECT
    -- {used_today} and {reserved_quota} are the 70 and the 10 of the example.
    waiting.name, quota.key AS quota_index, {daily_ceiling} AS first_mail_ceiling, {used_today} AS used,
    {reserved_quota} AS reserved,
    -- Whether one of the API tokens that the app had when it submitted `o` is still valid.
    EXISTS (
      SELECT 1
      FROM json_each(coalesce(o.app_tokens, json_array(o.app)))
      WHERE value IN (SELECT value FROM json_each(:valid_api_tokens))
    ) AS has_token
  -- {apps_over_quota} lists the owners, each with the `seq` of its first mail.
  FROM {apps_over_quota} waiting
  CROSS JOIN outbox o ON o.seq = waiting.seq
  LEFT JOIN json_each(:limits) quota ON quota.key = {quota_of_mail}
),
candidates AS (
  -- Step 2: each app's next waiting mails (from the view `outbox_over_limit`), with the quota that is free for each,
  -- and the total cost of the mails ahead of it in the line.
  SELECT
    o.seq,
    -- :rows_max keeps one run small. It limits both the mails that are read for an app and the recipients that are
    -- released for it. With a :rows_max of 50, the example gives min(50, 100 - 70) - 10 = 20.
    iif(quota_index IS NULL, :rows_max, min(:rows_max, {daily_ceiling} - used) - reserved) AS recipients_to_release,
    sum({daily_weight}) OVER (
      PARTITION BY quota_index
      ORDER BY {sending_order}, o.seq ROWS BETWEEN UNBOUNDED PRECEDING AND 1 PRECEDING
    ) AS recipients_ahead
  FROM owners
  LEFT JOIN json_each(:limits) quota ON quota.key = quota_index
  CROSS JOIN outbox o
    ON o.seq IN (
      SELECT seq
      FROM outbox_over_limit
      WHERE owner = owners.name
      ORDER BY {sending_order}, seq
      LIMIT :rows_max
    )
  WHERE CASE
    -- The quota may be gone because the whole app was removed after its token leaked. Such mails must keep waiting.
    WHEN quota_index IS NULL THEN has_token
    -- Skip an app that has no quota left even for its first mail.
    ELSE used + reserved < first_mail_ceiling
  END
)
-- Step 3: release each mail for which those ahead of it leave some quota, even if that is less than its own cost.
UPDATE outbox
-- {make_due} makes a mail due now, so that the next periodic check queues it.
SET cause = 'released', {make_due}
-- This index lookup (`> ''` matches every app) skips all the work in the usual case that no mail waits.
WHERE EXISTS (SELECT 1 FROM outbox_over_limit WHERE owner > '')
  AND seq IN (SELECT seq FROM candidates WHERE coalesce(recipients_ahead, 0) < recipients_to_release)
