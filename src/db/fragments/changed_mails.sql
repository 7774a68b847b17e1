-- Defines the recursive table `mail`: the mails that :changes end, and those that operators sent in their place.
mail (id) AS (
  SELECT ended.value
  FROM json_each(:changes) asked
  CROSS JOIN outbox_key_changes change ON {is_last_change}
  CROSS JOIN json_each(change.ended_ids) ended
  UNION
  SELECT replacement.id FROM mail JOIN outbox replacement ON replacement.first_id = mail.id
)
