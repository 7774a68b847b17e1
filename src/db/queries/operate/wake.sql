-- Resumes paused mails, by making them due, once no pause holds them any more. It runs every minute, and in each
-- transaction that can end a pause.
--
-- A pause's scope is a family (kind of mail), or '*' for all mail. :lifted is the scope that an operator has just
-- lifted, or NULL. An automatic pause that expires keeps its row until a probe (a test send) succeeds.
--
-- `strikes` counts a pause's consecutive failures, and is 0 once an operator has lifted the pause.
--
-- {paused_families} defines a table of that name: the families that have paused mails, and a final NULL.
WITH RECURSIVE {paused_families},
resumed_families (family) AS MATERIALIZED (
  -- The families among them that no full pause holds, the most urgent first.
  SELECT family
  FROM paused_families
  WHERE family IS NOT NULL
    AND coalesce(:lifted, '*') IN ('*', family)
    -- {family_is_paused} is true if a pause still holds all mail of the family.
    AND NOT {family_is_paused}
  ORDER BY (SELECT priority FROM paused_mails WHERE family = paused_families.family ORDER BY seq LIMIT 1), family
  LIMIT 1000
)
UPDATE outbox
SET
  -- Record why the mail resumes. In order: an operator has just lifted its pause; a pause has expired but still needs a
  -- probe; or no pause is left.
  cause = CASE
    WHEN EXISTS (SELECT 1 FROM pauses p WHERE p.scope = :lifted AND p.until = :now) THEN 'pause_lifted'
    WHEN EXISTS (SELECT 1 FROM pauses p WHERE p.scope IN ('*', outbox.family)) THEN 'pause_ran_out'
    ELSE 'pause_lifted'
  END,
  -- {make_due} makes a mail due now, so that the next periodic check queues it.
  {make_due}
WHERE seq IN (
  SELECT o.seq
  FROM resumed_families
  CROSS JOIN outbox o INDEXED BY outbox_paused
    ON o.status = 'retry' AND o.cause = 'paused' AND o.family = resumed_families.family
  -- Normally up to :rows_max mails resume. A pause for a provider's used-up quota expires many times before the quota
  -- is renewed, so then only :probes_max mails resume to test it, unless an operator lifted the pause.
  LIMIT iif(
    :lifted IS NULL
    AND EXISTS (
      SELECT 1
      FROM pauses p, resumed_families
      WHERE p.scope IN ('*', resumed_families.family) AND p.reason LIKE '%quota' AND p.strikes > 0
    ),
    :probes_max, :rows_max
  )
)
RETURNING id
