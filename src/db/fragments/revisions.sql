-- Query: the recorded mails under :keys, each with its fact and revision. A fact is what a key identifies, such as an
-- order, and a higher revision corrects the mail about it.
SELECT j.value ->> 'fact' AS fact, before.id, before.revision
FROM json_each(:keys) j
CROSS JOIN intent_keys known ON known.key = j.value ->> 'key'
-- A revision that `max_per_recipient` has stopped must not replace another.
CROSS JOIN outbox before ON before.id = known.outbox_id AND before.cause <> 'recipient_limit'
-- A key from the time when the calling app shared its keys with other apps finds only the caller's own mail.
WHERE NOT j.value ->> 'is_shared' OR {is_callers}
