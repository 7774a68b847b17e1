-- retry -> retry, due now, for paused mails that no pause holds back any more. The statement goes by families, not
-- mails: a family that is still paused costs one lookup however many mails it has, and does not delay the others. If an
-- expired pause is still there, one mail probes it first (pause_ran_out). Otherwise a probe or, just now, an operator
-- has lifted it (pause_lifted). A quota's pause runs out many times, so each time only a few mails are woken to probe.
WITH RECURSIVE aside (family) AS (
  SELECT min(family) FROM paused_mails
  UNION ALL SELECT (SELECT min(family) FROM paused_mails WHERE family > aside.family) FROM aside
    WHERE family IS NOT NULL),
freed (family) AS MATERIALIZED (
  SELECT family FROM aside
  WHERE family IS NOT NULL AND coalesce(:lifted, '*') IN ('*', family)
    AND NOT EXISTS (SELECT 1 FROM pauses p WHERE p.scope IN ('*', aside.family) AND p.until > :now AND NOT {is_partial})
  ORDER BY (SELECT priority FROM paused_mails WHERE family = aside.family ORDER BY seq LIMIT 1), family LIMIT 1000)
UPDATE outbox SET
  cause = CASE WHEN EXISTS (SELECT 1 FROM pauses p WHERE p.scope = :lifted AND p.until = :now) THEN 'pause_lifted'
    WHEN EXISTS (SELECT 1 FROM pauses p WHERE p.scope IN ('*', outbox.family)) THEN 'pause_ran_out'
    ELSE 'pause_lifted' END,
  next_attempt_at = :now, relay_at = min(relay_at, :now), updated_at = :now
WHERE seq IN (SELECT o.seq FROM freed CROSS JOIN outbox o INDEXED BY outbox_paused
  ON o.status = 'retry' AND o.cause = 'paused' AND o.family = freed.family
  LIMIT iif(:lifted IS NULL AND EXISTS (SELECT 1 FROM pauses p, freed WHERE p.scope IN ('*', freed.family)
    AND p.reason LIKE '%quota' AND p.strikes > 0), :probes_max, :rows_max))
RETURNING id
