-- Lets the app offer those replacements with these :keys again whose mails the restore drops.
UPDATE outbox_key_changes SET is_open = 1, mail_id = NULL
WHERE key IN (SELECT value FROM json_each(:keys))
  AND mail_id IS NOT NULL AND NOT EXISTS (SELECT 1 FROM outbox WHERE id = mail_id)
