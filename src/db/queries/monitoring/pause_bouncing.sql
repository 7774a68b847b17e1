-- Runs every minute, and pauses a family whose bounce or complaint rate is too high. :families lists those with the
-- setting `pause_on_bounces`. After an operator lifts the pause, only later mails count.
--
-- Each of :rules covers the mails sent from `since` on. For example, a rule with the `code` 'bounces_high' might pause
-- a newsletter once all of these hold:
--
-- - At least 100 mails were sent (`sent_min` = 100).
-- - At least 5% of them bounced (`per_10000` = 500).
-- - They bounced for at least 3 different people (`people_min` = 3), so that one person cannot pause a family.
--
-- Counting that exactly (step 4) is expensive, so steps 1 to 3 narrow down where to count.
WITH affected_families (family, lifted_at) AS MATERIALIZED (
  -- Step 1: the families to check, each with the time when an operator last lifted such a pause, or 0.
  SELECT
    listed.value,
    coalesce(
      (
        SELECT lift.at
        FROM operator_log lift
        -- {rate_reasons} lists the reasons of pauses for too many bounces or complaints.
        WHERE lift.subject = listed.value AND lift.action = 'pause_lifted' AND lift.was IN {rate_reasons}
        ORDER BY lift.seq DESC
        LIMIT 1
      ),
      0
    )
  FROM json_each(:families) listed
  -- The family is not paused for its rates already. A lifted pause has a `strikes` of 0.
  WHERE listed.value NOT IN (SELECT scope FROM pauses WHERE reason IN {rate_reasons} AND strikes > 0)
    -- A provider has reported a bounce or complaint for it since the last run. `receipts` holds those reports.
    AND listed.value IN (
      SELECT o.family
      FROM receipts report INDEXED BY receipts_old
      CROSS JOIN outbox o ON o.id = report.outbox_id
      -- Look back :overlap ms beyond the last run, so that no event falls between two runs.
      WHERE report.received_at > coalesce((SELECT last_tick_at FROM relay_health WHERE id = 1), 0) - :overlap
        AND report.news IN ('bounced', 'complained')
    )
),
periods AS MATERIALIZED (
  -- Step 2: a period for each family and rule, which begins no earlier than the last lift. The rule's `mails_min` is
  -- called `people_min` here, because only one mail for each person counts towards it.
  SELECT
    family, lifted_at,
    max(lifted_at, rule.value ->> 'since') AS since,
    rule.value ->> 'code' AS code, rule.value ->> 'sent_min' AS sent_min, rule.value ->> 'mails_min' AS people_min,
    rule.value ->> 'per_10000' AS per_10000
  FROM affected_families
  CROSS JOIN json_each(:rules) rule
),
candidate_periods AS MATERIALIZED (
  -- Step 3: drop the periods that stay below the rule's limits even by a cheap estimate from `outbox_rates`, which has
  -- each family's totals for each day. That is safe, because it can only overestimate the period's rate:
  --
  -- - `affected`, the mails with a bounce or complaint, includes transient bounces, which step 4 ignores.
  -- - If a period begins at noon on Monday, `affected` includes all of Monday, but `sent` begins with Tuesday.
  SELECT *
  FROM periods period
  WHERE (
    SELECT affected >= period.people_min AND affected * 10000 >= sent * period.per_10000
    FROM (
      SELECT
        sum(iif(period.code = 'bounces_high', daily.bounced, daily.complained)) AS affected,
        -- 86400000 is a day in ms.
        sum(iif(daily.day * 86400000 >= period.since, daily.sent + daily.further, 0)) AS sent
      FROM outbox_rates daily
      WHERE daily.day >= period.since / 86400000 AND daily.family = period.family
    )
  )
)
INSERT INTO pauses (scope, reason, until, created_at)
-- The rule's code becomes the reason. min() picks one if several rules are broken. :until is ten years away, so the
-- pause lasts until an operator lifts it.
SELECT family, min(code), :until, :now
FROM candidate_periods period
-- Step 4: apply the rule exactly. {mails_of_period} reads the current row `period`, and lists the recipients of the
-- newest mails that its family sent in it. Its column `person` is NULL unless that recipient bounced or complained.
WHERE (
  SELECT count(*) >= period.sent_min
    AND count(person) * 10000 >= count(*) * period.per_10000
    AND count(DISTINCT person) >= period.people_min
  FROM ({mails_of_period})
)
GROUP BY family
-- Replace any other pause of the family, and clear the state of its test sends (probes).
ON CONFLICT (scope) DO UPDATE
SET
  reason = excluded.reason, until = excluded.until, created_at = :now, strikes = 1, set_by = 'system',
  probe_token = NULL, outbox_id = NULL, mail_probes_at = NULL
