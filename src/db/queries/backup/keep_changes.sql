-- Keeps the next :rows_max changes of keys. The next statement deletes these rows.
INSERT OR REPLACE INTO outbox_kept_changes (key, {change_columns}, fingerprint, timing_hash, not_before)
SELECT change.*, o.fingerprint, o.timing_hash, o.not_before
FROM (SELECT key, {change_columns} FROM outbox_key_changes ORDER BY key LIMIT :rows_max) change
LEFT JOIN outbox o ON o.id = change.mail_id
-- An interrupted restore may have kept a later one.
WHERE NOT EXISTS (
  SELECT 1 FROM outbox_kept_changes kept
  WHERE kept.key = change.key AND (kept.committed_at, kept.committed_seq) >= (change.committed_at, change.committed_seq)
)
