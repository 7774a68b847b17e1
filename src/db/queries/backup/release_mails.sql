-- Drops the kept copies of those just loaded mails :loaded that the backup has as sent. This saves their space.
DELETE FROM outbox_kept_mails
WHERE (created_at, id) IN (
  SELECT +o.created_at, +o.id FROM json_each(:loaded) j CROSS JOIN outbox o ON o.id = j.value WHERE o.status = 'sent'
)
