-- Defines the recursive table `paused_families`: the families (kinds of mail) that have mails waiting for a pause to
-- end, followed by a NULL. Stepping through the index costs one lookup for each family, however many mails it has.
paused_families (family) AS (
  SELECT min(family)
  FROM paused_mails
  UNION ALL
  SELECT (SELECT min(family) FROM paused_mails WHERE family > paused_families.family)
  FROM paused_families
  WHERE family IS NOT NULL
)
