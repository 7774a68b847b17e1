-- Reads the next kept changes. A replacement gives way to an equal mail of the backup only if its own is gone.
SELECT
  key, {change_columns}, timing_hash, not_before,
  iif(EXISTS (SELECT 1 FROM outbox WHERE id = mail_id), NULL, fingerprint) AS fingerprint,
  -- A change is stored under one hash for each secret, and these go back together.
  (
    SELECT json_group_array(twin.key)
    FROM json_each(kept.other_keys) other CROSS JOIN outbox_kept_changes twin ON twin.key = other.value
    WHERE twin.request_hash = kept.request_hash
  ) AS twin_keys
FROM outbox_kept_changes kept
ORDER BY key
LIMIT :rows_max
