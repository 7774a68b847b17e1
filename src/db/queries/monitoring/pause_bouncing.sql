-- Runs every minute, and pauses a family (kind of mail) whose bounce or complaint rate is too high. :families lists
-- those with the setting `pause_on_bounces`. For example, a rule with `per_10000` = 500 pauses a newsletter once 5% of
-- its mails bounce. After an operator lifts the pause, only later mails count.
--
-- Each of :rules covers the period from `since`. It is broken if at least `sent_min` mails were sent, at least
-- `per_10000` in 10000 were affected, and they concern at least `mails_min` different people, so that one person cannot
-- pause a family.
--
-- - `receipts` holds the provider events: reports about a mail, such as a delivery or a bounce. `news` is their type.
-- - `strikes` counts a pause's consecutive failures, and is 0 once an operator has lifted the pause.
-- - `window_anchor_at` is when the provider may first have seen the request.
WITH affected_families (family, lifted_at) AS MATERIALIZED (
  -- Step 1: the families with a bounce or complaint since the last run that are not paused for their rates yet, each
  -- with the time when such a pause was last lifted.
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
  WHERE f.value NOT IN (SELECT scope FROM pauses WHERE reason IN {rate_reasons} AND strikes > 0)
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
  -- Step 3: cheaply drop the periods that cannot break their rule. `outbox_rates` has whole days and includes soft
  -- bounces, so it cannot make the final decision.
  SELECT *
  FROM periods p
  WHERE (
    -- The partial first day adds its bounces but not its sent mails, so the rate can only be overestimated.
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
-- Step 4: count exactly, among the period's newest :mails_max mails that were first attempted after the lift. `person`
-- is the recipient who bounced or complained, and NULL for an unaffected mail.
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
