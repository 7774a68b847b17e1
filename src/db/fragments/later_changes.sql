-- Query: the change with which the app has replaced or canceled the key of the `requested` mail after it committed that
-- mail's row, if any. `first_keys` has the key's hashes with revision 0, if the mail has another.
SELECT change.mail_id
FROM outbox_key_changes change
WHERE change.key IN (
  SELECT value ->> 'key' FROM json_each(requested.value, '$.keys')
  UNION ALL SELECT value FROM json_each(requested.value, '$.spellings')
  UNION ALL SELECT value FROM json_each(requested.value, '$.first_keys')
) AND (change.committed_at, change.committed_seq)
  > (requested.value ->> 'committed_at', requested.value ->> 'committed_seq')
