-- An app can request a mail by inserting a row into the table `letterbox`, within its own transaction. While such rows
-- are turned into mails, this statement closes with an error code those that reuse a deduplication key for a different
-- mail, which {fingerprint_conflict} detects.
--
-- Each item `requested` of :intents is a parsed request. Each item of :letterbox_rows has a row's id (`letterbox_row`)
-- and the `position` of its request in :intents.
UPDATE letterbox
SET closed_at = :now, refused = 'key_known_with_other_meaning'
FROM json_each(:letterbox_rows) l
JOIN json_each(:intents) requested ON requested.key = l.value ->> 'position'
WHERE letterbox.id = l.value ->> 'letterbox_row' AND letterbox.outbox_id IS NULL AND {fingerprint_conflict}
