-- Resumes paused mails, by making them due, once no pause holds them any more. It runs every minute, and in each
-- transaction that can end a pause.
--
-- A pause's `scope` is one family (kind of mail), or '*' for all. It stops holding mail when it expires or an operator
-- lifts it, even while its row is still in `pauses`. There are three cases:
--
-- - An operator lifts the pause of :lifted_scope. Up to :rows_max mails in that scope resume. Lifting 'newsletter'
--   resumes newsletters, unless all mail is paused too.
-- - No operator is involved, so :lifted_scope is NULL. Up to :rows_max mails of any family resume.
-- - No operator is involved, and the expired pause was for a provider's used-up quota. The quota may still be used up,
--   and the whole backlog would then be paused again. So only :probes_max mails resume, to test it.
--
-- {paused_families} is a recursive query that lists the families with paused mails, and a final NULL.
WITH RECURSIVE {paused_families},
resumed_families (family) AS MATERIALIZED (
  -- The families among them that may resume, the most urgent first.
  SELECT family
  FROM paused_families
  WHERE family IS NOT NULL
    AND coalesce(:lifted_scope, '*') IN ('*', family)
    -- {family_is_paused} is true if a pause still holds all mail of the family.
    AND NOT {family_is_paused}
  ORDER BY (SELECT priority FROM paused_mails WHERE family = paused_families.family ORDER BY seq LIMIT 1), family
  LIMIT 1000
),
-- The quota pauses of those families. They hold no mail any more, so they have either expired or been lifted.
expired_quota_pauses AS (
  SELECT 1
  FROM pauses, resumed_families
  -- Lifting a pause resets its count of failures (`strikes`), so this leaves the expired ones.
  WHERE scope IN ('*', family) AND reason LIKE '%quota' AND strikes > 0
)
UPDATE outbox
SET
  cause = CASE
    -- An operator has lifted the pause in this transaction, which set its end (`until`) to :now.
    WHEN EXISTS (SELECT 1 FROM pauses WHERE scope = :lifted_scope AND until = :now) THEN 'pause_lifted'
    -- The pause has expired.
    WHEN EXISTS (SELECT 1 FROM pauses WHERE scope IN ('*', outbox.family)) THEN 'pause_ran_out'
    -- The pause has been deleted.
    ELSE 'pause_lifted'
  END,
  -- {make_due} makes a mail due now, so that the next periodic check queues it.
  {make_due}
WHERE seq IN (
  SELECT o.seq
  FROM resumed_families
  CROSS JOIN outbox o INDEXED BY outbox_paused
    ON o.status = 'retry' AND o.cause = 'paused' AND o.family = resumed_families.family
  LIMIT iif(:lifted_scope IS NULL AND EXISTS (SELECT 1 FROM expired_quota_pauses), :probes_max, :rows_max)
)
RETURNING id
