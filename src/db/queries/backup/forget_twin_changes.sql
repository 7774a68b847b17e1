-- Forgets the backup's changes with these :keys if the present database has taken the same one, and its mail has gone
-- out or is not wanted. The kept change is then no repetition, and ends the backup's mail.
DELETE FROM outbox_key_changes
WHERE key IN (SELECT value FROM json_each(:keys)) AND (committed_at, committed_seq, request_hash) = (
  SELECT kept.committed_at, kept.committed_seq, kept.request_hash
  FROM outbox_kept_changes kept CROSS JOIN outbox o ON o.id = kept.mail_id
  WHERE kept.key = outbox_key_changes.key AND {is_decided}
)
