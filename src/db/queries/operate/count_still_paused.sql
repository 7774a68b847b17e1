-- Counts the paused mails that are still to be made due after an operator has lifted the pause of :scope. Mails that
-- another pause holds are not counted.
WITH RECURSIVE aside (family) AS (
  -- The families that have paused mails, found by stepping through the index.
  SELECT min(family)
  FROM paused_mails
  UNION ALL
  SELECT (SELECT min(family) FROM paused_mails WHERE family > aside.family)
  FROM aside
  WHERE family IS NOT NULL
)
SELECT count(*) AS remaining
FROM (
  SELECT 1
  FROM aside
  CROSS JOIN outbox o INDEXED BY outbox_paused
    ON o.status = 'retry' AND o.cause = 'paused' AND o.family = aside.family
  WHERE :scope IN ('*', aside.family)
    AND NOT EXISTS (
      SELECT 1
      FROM pauses p
      WHERE p.scope IN ('*', aside.family) AND p.until > :now AND NOT {is_partial_pause}
    )
  LIMIT :rows_max
)
