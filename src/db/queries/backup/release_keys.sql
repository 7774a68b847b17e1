-- Drops the kept copies of those just loaded keys :loaded that the backup has for the same mail.
DELETE FROM outbox_kept_keys
WHERE key IN (SELECT value FROM json_each(:loaded))
  AND outbox_id = (SELECT known.outbox_id FROM intent_keys known WHERE known.key = outbox_kept_keys.key)
