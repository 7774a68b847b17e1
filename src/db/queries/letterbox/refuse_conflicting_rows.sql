-- Refuses the letterbox rows that reuse a key with a different fingerprint (content hash). The letterbox is a table
-- into which apps write intents (requests for a mail) in their own transactions. :letters pairs each row's id
-- (`letter`) with its position in :intents.
UPDATE letterbox
SET closed_at = :now, refused = 'key_known_with_other_meaning'
FROM json_each(:letters) l
JOIN json_each(:intents) j ON j.key = l.value ->> 'position'
WHERE letterbox.id = l.value ->> 'letter' AND letterbox.outbox_id IS NULL AND {fingerprint_conflict}
