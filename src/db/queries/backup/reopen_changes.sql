-- Lets the app offer a replacement again whose mail the restore drops. It runs for the next kept keys.
UPDATE outbox_key_changes SET is_refused = 1, mail_id = NULL
WHERE key IN (SELECT key FROM outbox_kept_keys ORDER BY key LIMIT :rows_max)
  AND mail_id IS NOT NULL AND NOT EXISTS (SELECT 1 FROM outbox WHERE id = mail_id)
