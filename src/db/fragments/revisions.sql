-- Query: the stored revisions (`existing`) of the mails in the current request. For example, an app submits revision 1
-- of a mail with the key `order-7`, and corrects it with revision 2.
--
-- Each item `j` of :keys has a hashed `key` under which a revision may be stored, and a number, `key_group`, that is
-- the same for all revisions of one mail. `intent_keys` maps the hashes to mails.
--
-- {belongs_to_caller} is true if the mail `existing` belongs to the calling app.
SELECT j.value ->> 'key_group' AS key_group, existing.id, existing.revision
FROM json_each(:keys) j
CROSS JOIN intent_keys known ON known.key = j.value ->> 'key'
-- A revision that was stopped because its recipient has had too many mails must not replace another.
CROSS JOIN outbox existing ON existing.id = known.outbox_id AND existing.cause <> 'recipient_limit'
-- A key marked `is_shared` dates from when the app shared its keys with other apps, so it could match their mails.
WHERE NOT j.value ->> 'is_shared' OR {belongs_to_caller}
