-- Drops the kept copies of those just loaded changes :loaded that the backup has too.
DELETE FROM outbox_kept_changes
WHERE key IN (SELECT value FROM json_each(:loaded))
  AND (committed_at, committed_seq, request_hash, is_open) = (
    SELECT committed_at, committed_seq, request_hash, is_open FROM outbox_key_changes
    WHERE key = outbox_kept_changes.key
  )
