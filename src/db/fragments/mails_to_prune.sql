-- Subquery: the ids of the next mails whose personal data is to be removed (pruned). They ended by :settled_until.
-- All steps of one pruning transaction select the same mails, because only the last step sets `pruned_at`.
(
  SELECT id
  FROM outbox
  WHERE settled_at <= :settled_until AND pruned_at IS NULL
  ORDER BY settled_at
  LIMIT :rows_max
)
