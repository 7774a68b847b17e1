-- A mail that a replacement equals is wanted again, also if it was called off while a Worker was sending it.
UPDATE outbox SET called_off_at = NULL
WHERE called_off_at IS NOT NULL AND id IN (
  SELECT change.mail_id FROM json_each(:changes) asked CROSS JOIN outbox_key_changes change ON {is_last_change}
)
