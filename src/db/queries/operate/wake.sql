-- Resumes paused mails, by making them due, once no pause holds them any more. It runs every minute, and in each
-- transaction that can end a pause.
--
-- A pause's scope is a family (kind of mail), or '*' for all mail. :lifted is the scope that an operator has just
-- lifted, or NULL. An automatic pause that expires keeps its row until a probe (a test send) succeeds.
--
-- - `strikes` counts a pause's consecutive failures, and is 0 once an operator has lifted the pause.
-- - `relay_at` is the time of a mail's next periodic check. It is set only while the mail is waiting or being sent.
WITH RECURSIVE paused_families (family) AS (
  -- The families that have paused mails. Stepping through the index costs one lookup for each family, however many
  -- mails it has.
  SELECT min(family)
  FROM paused_mails
  UNION ALL
  SELECT (SELECT min(family) FROM paused_mails WHERE family > paused_families.family)
  FROM paused_families
  WHERE family IS NOT NULL
),
resumed_families (family) AS MATERIALIZED (
  -- The families among them that no full pause holds, the most urgent first.
  SELECT family
  FROM paused_families
  WHERE family IS NOT NULL
    AND coalesce(:lifted, '*') IN ('*', family)
    AND NOT EXISTS (
      SELECT 1
      FROM pauses p
      -- {is_partial_pause} is true for a pause that holds only mass mailings and retries.
      WHERE p.scope IN ('*', paused_families.family) AND p.until > :now AND NOT {is_partial_pause}
    )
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
  next_attempt_at = :now,
  relay_at = min(relay_at, :now),
  updated_at = :now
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
