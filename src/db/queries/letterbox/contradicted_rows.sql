-- Refuses letters whose key is known with another meaning.
UPDATE letterbox
SET closed_at = :now, refused = 'key_known_with_other_meaning'
FROM json_each(:letters) l JOIN json_each(:intents) j ON j.key = l.value ->> 'position'
WHERE letterbox.id = l.value ->> 'letter' AND letterbox.outbox_id IS NULL
  AND {fingerprint_conflict}
