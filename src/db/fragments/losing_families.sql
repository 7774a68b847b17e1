-- Defines the recursive table `losing`: the families in the view `outbox_given_up`, followed by a NULL. Each step jumps
-- to the next in an index.
losing (name) AS (
  SELECT min(family) FROM outbox_given_up WHERE family > ''
  UNION ALL
  SELECT (SELECT min(family) FROM outbox_given_up WHERE family > name) FROM losing WHERE name IS NOT NULL
)
