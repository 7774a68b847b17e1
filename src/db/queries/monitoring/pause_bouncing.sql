-- Runs every minute, and pauses a family (kind of mail) whose bounce or complaint rate is too high. :families lists
-- those with the setting `pause_on_bounces`. After an operator lifts the pause, only later mails count.
--
-- Each of :rules covers the mails sent from `since` on. For example, a rule with the `code` 'bounces_high' might pause
-- a newsletter once all of these hold:
--
-- - At least 100 mails were sent (`sent_min` = 100).
-- - At least 5% of them bounced (`per_10000` = 500).
-- - They bounced for at least 3 different people (`mails_min` = 3), so that one person cannot pause a family.
--
-- Counting that exactly (step 4) is expensive, so steps 1 to 3 narrow down where to count.
WITH affected_families (family, lifted_at) AS MATERIALIZED (
  -- Step 1: the families to check, each with the time when an operator last lifted such a pause, or 0.
  SELECT
    f.value,
    coalesce(
      (
        SELECT l.at
        FROM operator_log l
        -- {rate_reasons} lists the reasons of pauses for too many bounces or complaints.
        WHERE l.subject = f.value AND l.action = 'pause_lifted' AND l.was IN {rate_reasons}
        ORDER BY l.seq DESC
        LIMIT 1
      ),
      0
    )
  FROM json_each(:families) f
  -- The family is not paused for its rates already. A lifted pause has a `strikes` of 0.
  WHERE f.value NOT IN (SELECT scope FROM pauses WHERE reason IN {rate_reasons} AND strikes > 0)
    -- A provider has reported a bounce or complaint for it since the last run. `receipts` holds those reports.
    AND f.value IN (
      SELECT o.family
      FROM receipts e INDEXED BY receipts_old
      CROSS JOIN outbox o ON o.id = e.outbox_id
      -- Look back :overlap ms beyond the last run, so that no event falls between two runs.
      WHERE e.received_at > coalesce((SELECT last_tick_at FROM relay_health WHERE id = 1), 0) - :overlap
        AND e.news IN ('bounced', 'complained')
    )
),
periods AS MATERIALIZED (
  -- Step 2: a period for each family and rule.
  SELECT
    family, lifted_at,
    max(lifted_at, rule.value ->> 'since') AS since,
    rule.value ->> 'code' AS code, rule.value ->> 'sent_min' AS sent_min, rule.value ->> 'mails_min' AS mails_min,
    rule.value ->> 'per_10000' AS per_10000
  FROM affected_families
  CROSS JOIN json_each(:rules) rule
),
candidate_periods AS MATERIALIZED (
  -- Step 3: drop the periods with too few affected mails in the daily statistics, `outbox_rates`. Those can only
  -- overestimate the rate: they include transient bounces, and a partial first day adds bounces but no sent mails.
  SELECT *
  FROM periods p
  WHERE (
    -- This is `affected >= max(mails_min, sent * rate)`, with both sides multiplied by 10000.
    SELECT sum(iif(p.code = 'bounces_high', r.bounced, r.complained)) * 10000 >= max(
      -- 86400000 is a day in ms.
      p.mails_min * 10000, sum(iif(r.day * 86400000 >= p.since, r.sent, 0)) * p.per_10000
    )
    FROM outbox_rates r
    WHERE r.day >= p.since / 86400000 AND r.family = p.family
  )
)
INSERT INTO pauses (scope, reason, until, created_at)
-- The rule's code becomes the reason. min() picks one if several rules are broken. :until is ten years away, so the
-- pause lasts until an operator lifts it.
SELECT family, min(code), :until, :now
FROM candidate_periods p
-- Step 4: apply the rule to the period's newest :mails_max mails. `recent` has a row for each, in which `person` is the
-- recipient who bounced or complained, or NULL if nobody did.
WHERE (
  SELECT count(*) >= p.sent_min
    AND count(person) * 10000 >= count(*) * p.per_10000
    AND count(DISTINCT person) >= p.mails_min
  FROM (
    SELECT CASE
      WHEN iif(
        p.code = 'bounces_high',
        o.delivery = 'bounced' AND o.delivery_detail IS NOT 'transient',
        o.delivery = 'complained'
      )
        -- The recipient whom the event names, or else the mail's first.
        THEN coalesce(
          (SELECT min(e.recipient_hash) FROM receipts e WHERE e.outbox_id = o.id AND e.news = o.delivery),
          o.recipient_hash
        )
    END AS person
    FROM outbox o INDEXED BY outbox_sent
    WHERE o.status = 'sent'
      AND o.settled_at >= p.since
      AND o.family = p.family
      -- The mail's first attempt (`window_anchor_at`) came after the lift.
      AND coalesce(o.window_anchor_at, o.settled_at) > p.lifted_at
    ORDER BY o.settled_at DESC
    LIMIT :mails_max
  ) AS recent
)
GROUP BY family
-- Replace any other pause of the family, and clear the state of its test sends (probes).
ON CONFLICT (scope) DO UPDATE
SET
  reason = excluded.reason, until = excluded.until, created_at = :now, strikes = 1, set_by = 'system',
  probe_token = NULL, outbox_id = NULL, mail_probes_at = NULL
