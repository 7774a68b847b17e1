-- Subquery: the next keys that a restore puts back. One with a kept change waits until that is applied.
(
  SELECT * FROM outbox_kept_keys
  WHERE key NOT IN (SELECT key FROM outbox_kept_changes)
  ORDER BY key LIMIT :rows_max
)
