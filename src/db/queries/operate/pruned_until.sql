-- Finds where the mails with content begin, so that a text search can skip the older ones. `pruned_until` is a pruned
-- mail just before those that are next to be pruned, or else 0. Any value gives the search the same results.
SELECT
  coalesce(
    (SELECT seq FROM outbox WHERE seq BETWEEN near - 1000 AND near AND pruned_at IS NOT NULL ORDER BY seq DESC LIMIT 1),
    0
  ) AS pruned_until,
  (SELECT coalesce(max(seq), 0) FROM outbox) AS newest
FROM (
  -- A single one may have been scheduled long before the others.
  SELECT coalesce(max(seq), (SELECT max(seq) FROM outbox)) AS near
  FROM (SELECT seq FROM outbox WHERE settled_at >= 0 AND pruned_at IS NULL ORDER BY settled_at LIMIT 20)
)
