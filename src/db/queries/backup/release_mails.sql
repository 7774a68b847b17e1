-- Drops the kept copies of those just loaded mails :loaded that the backup has as sent, with the same delivery. This
-- saves their space.
DELETE FROM outbox_kept_mails
WHERE (created_at, id) IN (
  SELECT +o.created_at, +o.id
  FROM json_each(:loaded) j
  CROSS JOIN outbox o ON o.id = j.value
  CROSS JOIN outbox_kept_mails k ON k.created_at = +o.created_at AND k.id = +o.id
  WHERE o.status = 'sent' AND k.delivery IS o.delivery
)
