-- Drops the kept copies of those just loaded mails :loaded that the backup has with the same outcome. This saves their
-- space. If this restore is given up, the next one keeps the loaded mail.
DELETE FROM outbox_kept_mails
WHERE (created_at, id) IN (
  SELECT +o.created_at, +o.id
  FROM json_each(:loaded) j
  CROSS JOIN outbox o ON o.id = j.value
  CROSS JOIN outbox_kept_mails kept ON kept.created_at = +o.created_at AND kept.id = +o.id
  -- A mail with replacements stays, because whether it is kept depends on those too.
  WHERE o.settled_at IS NOT NULL AND (o.status = 'sent' OR o.first_id IS NULL) AND {is_as_kept}
)
