-- Subquery: the next keys that a restore puts back. Unless :takes_all, only those whose kept mails have gone out, and
-- that have no kept change. For them it does not matter whether the backup's mail has gone out too.
(
  SELECT * FROM outbox_kept_keys
  WHERE :takes_all OR key NOT IN (SELECT key FROM outbox_kept_changes)
    AND (SELECT coalesce(id_status, status) FROM outbox WHERE id = outbox_id) IN ('sent', 'external')
  ORDER BY key LIMIT :rows_max
)
