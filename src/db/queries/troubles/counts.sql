-- Measures the troubles that need only one figure, and do not fail `/health`. A column that is named like a trouble's
-- code is its figure, and is 0 or NULL if all is well. `CODE_causes` may list what it concerns, with commas between.
--
-- Every tick runs this, so counting stops at 1000. `seq > 0` and `> ''` are always true, and make SQLite use an index.
SELECT
  *,
  (SELECT count(*) FROM (SELECT 1 FROM unreached_mails WHERE delivery = 'failed' AND settled_at > :day_ago LIMIT 1000))
    AS mails_dropped,
  (SELECT count(*) FROM ({failing_deliveries} AND since <= :late_since LIMIT 1000)) AS webhook_fails,
  (
    -- Only a tick asks the queue whether its oldest message is overdue. One that consumers keep putting off grows old
    -- too, so some mail must also be waiting for a consumer.
    SELECT messages
    FROM (SELECT coalesce(:stuck_messages, (SELECT figure FROM alarms WHERE code = 'queue_stuck')) AS messages)
    WHERE iif(messages > 0, EXISTS (
      SELECT 1
      FROM (SELECT id, owed_since FROM owed_mails WHERE owed_since <= :now - 120000 ORDER BY owed_since LIMIT 1000)
      CROSS JOIN outbox o USING (id)
      WHERE o.status = 'enqueued' AND (o.claim_count = 0 OR o.updated_at <= :now - 120000)
    ), false)
  ) AS queue_stuck,
  (
    -- `recorded` is all mails ever stored, `counted` those that exist or were deleted on purpose, and `accepted` the
    -- missing ones that an operator has accounted for.
    SELECT iif(
      recorded > counted,
      recorded - counted
        - coalesce((SELECT accepted FROM reconciliations WHERE accepted IS NOT NULL ORDER BY day DESC LIMIT 1), 0),
      0
    )
    FROM reconciliations
    ORDER BY day DESC
    LIMIT 1
  ) AS rows_missing
FROM
  (
    -- An urgent mail that expires by :brief_until needs no decision. losses.sql has those.
    SELECT count(*) AS outcomes_unknown, group_concat(DISTINCT family) AS outcomes_unknown_causes
    FROM ({unresolved_mails} LIMIT 1000)
    CROSS JOIN outbox o USING (seq)
    WHERE NOT {is_urgent} OR coalesce(o.not_after > :brief_until, true)
  ),
  (
    -- Mails that were refused while others passed count only if ten people have had that within a day.
    SELECT
      iif(
        count(DISTINCT recipient_hash) FILTER (WHERE is_alone AND updated_at > :day_ago) >= 10,
        count(*), sum(NOT is_alone)
      ) AS dead_letters,
      group_concat(DISTINCT family || ' (' || cause || ')') FILTER (WHERE NOT is_alone) AS dead_letters_causes
    FROM (
      SELECT recipient_hash, family, cause, updated_at, {is_refused_alone} AS is_alone
      FROM outbox o
      WHERE status = 'dead_letter' AND seq > 0
      ORDER BY seq DESC
      LIMIT 1000
    )
  ),
  (
    -- The mails that have bounced or drawn a complaint, in a period in which they meet one of :rate_rules.
    SELECT
      max(mails) FILTER (WHERE rule ->> 'code' = 'bounces_high') AS bounces_high,
      max(mails) FILTER (WHERE rule ->> 'code' = 'complaints_high') AS complaints_high
    FROM (
      SELECT
        rule.value AS rule, sum(r.sent) AS sent,
        sum(iif(rule.value ->> 'code' = 'bounces_high', r.bounced, r.complained)) AS mails
      FROM json_each(:rate_rules) rule
      CROSS JOIN outbox_rates r ON r.day >= (rule.value ->> 'since') / 86400000
      GROUP BY rule.key
    ) AS period
    WHERE sent >= rule ->> 'sent_min' AND mails >= rule ->> 'mails_min'
      AND mails * 10000 >= sent * (rule ->> 'per_10000')
  ),
  -- The next three count families and apps, not mails, so that a flood is not reported again and again.
  (
    WITH RECURSIVE stopped (name) AS (
      SELECT min(family) FROM outbox_recipient_counts WHERE stopped_at IS NOT NULL
      UNION ALL
      SELECT (SELECT min(family) FROM outbox_recipient_counts WHERE stopped_at IS NOT NULL AND family > name)
      FROM stopped
      WHERE name IS NOT NULL
    )
    SELECT count(*) AS recipient_limit, group_concat(name) AS recipient_limit_causes
    FROM stopped
    WHERE EXISTS (SELECT 1 FROM outbox_recipient_counts WHERE family = name AND stopped_at > :limited_since)
  ),
  (SELECT count(DISTINCT app) AS app_limit, group_concat(DISTINCT app) AS app_limit_causes FROM {apps_over_quota}),
  (
    SELECT count(*) AS app_limit_near, group_concat(quota.value ->> '$.names[0]') AS app_limit_near_causes
    FROM json_each(:limits) quota
    WHERE quota.value ->> 'per_day' > 0 AND 5 * {used_today} >= 4 * (quota.value ->> 'per_day')
  )
