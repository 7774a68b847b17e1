-- Takes the keys of :changes from the mails that they have replaced.
DELETE FROM intent_keys
WHERE key IN (
  SELECT known.key
  FROM json_each(:changes) asked
  CROSS JOIN outbox_key_changes change ON {is_last_change}
  CROSS JOIN json_each(asked.value, '$.first_keys') k
  CROSS JOIN intent_keys known ON known.key = k.value
  WHERE known.outbox_id <> change.mail_id
)
