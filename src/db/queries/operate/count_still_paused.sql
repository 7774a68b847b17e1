-- Tells an operator who has lifted the pause of :scope (a family, or '*' for all mail) how many of its mails have yet
-- to be resumed, up to :rows_max. Mails that another pause holds are not counted.
--
-- A family is a kind of mail, such as a password reset.
WITH RECURSIVE paused_families (family) AS (
  -- `paused_families` lists the families that have paused mails. Each step jumps to the next name in the index.
  SELECT min(family)
  FROM paused_mails
  UNION ALL
  SELECT (SELECT min(family) FROM paused_mails WHERE family > paused_families.family)
  FROM paused_families
  WHERE family IS NOT NULL
)
SELECT count(*) AS remaining
FROM (
  SELECT 1
  FROM paused_families
  CROSS JOIN outbox o INDEXED BY outbox_paused
    ON o.status = 'retry' AND o.cause = 'paused' AND o.family = paused_families.family
  WHERE :scope IN ('*', paused_families.family)
    AND NOT EXISTS (
      SELECT 1
      FROM pauses p
      -- {is_partial_pause} is true for a pause that holds only mass mailings and retries.
      WHERE p.scope IN ('*', paused_families.family) AND p.until > :now AND NOT {is_partial_pause}
    )
  LIMIT :rows_max
)
