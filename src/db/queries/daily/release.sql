-- Makes mails that wait for their app's daily quota due again, as far as the quota allows. The relay runs it before it
-- queues mails. `rule` is an item of :limits, the apps' daily quotas (`per_day`). :day is the UTC day, in days since
-- 1970.
--
-- - `relay_at` is when the relay next checks a mail. It is set only while the mail is waiting or being sent.
-- - `> ''` matches every value, and makes SQLite search an index instead of scanning.
WITH owners AS MATERIALIZED (
  -- Step 1: each app with held mails, its usage, and the recipients released earlier but not yet counted (`under_way`).
  SELECT
    waiting.name, rule.key AS position, {daily_ceiling} AS first_ceiling, {used_today} AS used,
    (
      SELECT coalesce(sum({daily_weight}), 0)
      FROM outbox_daily_counts noted
      CROSS JOIN outbox o ON o.id = noted.name
      WHERE noted.kind = 'released' AND {limit_of_mail} = rule.key
    ) AS under_way,
    EXISTS (
      SELECT 1
      FROM json_each(coalesce(o.app_tokens, json_array(o.app)))
      WHERE value IN (SELECT value FROM json_each(:tokens))
    ) AS has_token
  FROM {apps_over_quota} waiting
  CROSS JOIN outbox o ON o.seq = waiting.seq
  LEFT JOIN json_each(:limits) rule ON rule.key = {limit_of_mail}
),
in_turn AS (
  -- Step 2: the apps' next mails, each with the free quota (`room`) and the recipients `ahead` of it.
  SELECT
    o.seq,
    coalesce(min(:rows_max, {daily_ceiling} - used) - under_way, :rows_max) AS room,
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
  -- An app whose first mail does not fit is skipped cheaply. If an app has no quota any more, a leaked token may have
  -- been removed with it, so the mail's token must be among the current :tokens.
  WHERE coalesce(first_ceiling > used + under_way, has_token)
)
UPDATE outbox
SET cause = 'released', next_attempt_at = :now, relay_at = min(relay_at, :now), updated_at = :now
WHERE EXISTS (SELECT 1 FROM outbox_over_limit WHERE owner > '')
  AND seq IN (SELECT seq FROM in_turn WHERE coalesce(ahead, 0) < room)
