-- Says of each of :changes, in order, what it has done.
SELECT
  change.is_open IS TRUE AS is_open,
  EXISTS (
    SELECT 1 FROM json_each(change.ended_ids) ended CROSS JOIN outbox o ON o.id = ended.value
    WHERE o.status IN ('canceled', 'processing', 'unknown')
  ) AS has_stopped_mail
FROM json_each(:changes) asked
LEFT JOIN outbox_key_changes change ON {is_last_change}
ORDER BY asked.key
