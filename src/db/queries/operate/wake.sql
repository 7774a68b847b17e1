-- Resumes paused mails, by making them due, once no pause holds them any more. It runs every minute, and in each
-- transaction that can end a pause.
--
-- Example: an operator lifts the pause of the family (kind of mail) 'newsletter', which is passed as :lifted.
-- Newsletters resume, unless all mail ('*') is paused too. If :lifted is '*' or NULL, every family is checked.
--
-- {paused_families} is a recursive query that lists the families with paused mails, and a final NULL.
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
  -- Record why the mail resumes. In order: an operator has just lifted its pause; a pause has expired, but keeps its
  -- row until a test send succeeds; or no pause is left.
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
      -- `strikes` is 0 once an operator has lifted the pause.
      WHERE p.scope IN ('*', resumed_families.family) AND p.reason LIKE '%quota' AND p.strikes > 0
    ),
    :probes_max, :rows_max
  )
)
RETURNING id
