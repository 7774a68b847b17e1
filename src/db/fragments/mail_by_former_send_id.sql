-- Query: the id of the calling app's unfinished mail that has the same collapse key as the intent `j`, but hashed as it
-- was before the app's name or settings changed.
--
-- - `relay_at` is when the relay next checks a mail. It is set only while the mail is waiting or being sent.
-- - `send_id` is the hash of an intent's `id`, a collapse key: intents that share it result in one waiting mail.
SELECT before.id
FROM json_each(j.value, '$.former_send_ids') h
CROSS JOIN outbox before ON before.send_id = h.value AND before.relay_at IS NOT NULL
WHERE {is_callers}
