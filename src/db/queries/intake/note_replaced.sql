-- Notes beside the key in each mail's content whether a replacement among :changes has taken that key, so that its
-- events say so. An earlier mail that the replacement equals has the key again.
WITH RECURSIVE {changed_mails},
kept (id) AS (
  SELECT change.mail_id FROM json_each(:changes) asked CROSS JOIN outbox_key_changes change ON {is_last_change}
  UNION
  SELECT replacement.id FROM kept JOIN outbox replacement ON replacement.first_id = kept.id
)
UPDATE letters
SET body = iif(
  outbox_id IN (SELECT id FROM mail), json_set(body, '$.key.replaced', json('true')),
  json_remove(body, '$.key.replaced')
)
WHERE outbox_id IN (SELECT id FROM mail UNION ALL SELECT id FROM kept)
  AND iif(
    json_valid(body),
    body -> '$.key' IS NOT NULL AND (body -> '$.key.replaced' IS NULL) = (outbox_id IN (SELECT id FROM mail)),
    0
  )
