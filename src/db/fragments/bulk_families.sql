-- Defines the recursive table `waiting`: the families (kinds of mail) with bulk mails waiting to be queued, followed by
-- a NULL. Each step jumps to the next family in an index.
--
-- {bulk_by_domain} selects the bulk mails (mass mailings) that wait to be queued.
waiting (family) AS (
  SELECT (SELECT min(family) FROM {bulk_by_domain})
  UNION ALL
  SELECT (SELECT min(family) FROM {bulk_by_domain} WHERE family > waiting.family)
  FROM waiting
  WHERE waiting.family IS NOT NULL
)
