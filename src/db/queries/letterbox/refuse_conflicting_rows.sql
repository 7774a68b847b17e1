-- An app can request a mail by inserting a row into the table `letterbox`, within its own transaction. While such rows
-- are turned into mails, this statement closes with an error code those that reuse a deduplication key for a different
-- mail, which {fingerprint_conflict} detects.
--
-- Each item `j` of :intents is a parsed request. Each item of :letters has a row's id (`letter`) and the `position` of
-- its request in :intents.
UPDATE letterbox
SET closed_at = :now, refused = 'key_known_with_other_meaning'
FROM json_each(:letters) l
JOIN json_each(:intents) j ON j.key = l.value ->> 'position'
WHERE letterbox.id = l.value ->> 'letter' AND letterbox.outbox_id IS NULL AND {fingerprint_conflict}
