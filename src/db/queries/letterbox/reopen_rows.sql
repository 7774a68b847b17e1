-- Reopens letterbox rows that were refused for an unknown family, if this version of the Worker has the family. Rows
-- refused after :refused_until wait, because another version may still be refusing them. The letterbox is a table into
-- which apps write intents (requests for a mail) in their own transactions.
UPDATE letterbox
SET closed_at = NULL, refused = NULL
WHERE seq IN (
  SELECT seq
  FROM letterbox INDEXED BY letterbox_unknown
  WHERE refused = 'family_unknown'
    AND closed_at <= :refused_until
    AND json_valid(intent)
    AND EXISTS (SELECT 1 FROM json_each(:known_templates) k WHERE k.value ->> 'family' = intent ->> '$.family')
  ORDER BY closed_at
  LIMIT 100
)
