-- Reopens letters that were refused because their family was unknown, if this version knows the family.
UPDATE letterbox
SET closed_at = NULL, refused = NULL
WHERE seq IN (SELECT seq FROM letterbox INDEXED BY letterbox_unknown
  WHERE refused = 'family_unknown' AND closed_at <= :refused_until AND json_valid(intent)
    AND EXISTS (SELECT 1 FROM json_each(:known_templates) k WHERE k.value ->> 'family' = intent ->> '$.family')
  ORDER BY closed_at LIMIT 100)
