-- Schedules the next look-up of the mails in :findings that were not found. A look-up queries the provider about a mail
-- whose outcome is `unknown`.
--
-- Each item has a mail's `id`, its number of `look_ups` so far, and the time of the next (`look_up_at`).
UPDATE outbox
SET look_ups = max(look_ups, j.value ->> 'look_ups'), look_up_at = j.value ->> 'look_up_at'
FROM json_each(:findings) j
WHERE outbox.id = j.value ->> 'id' AND outbox.status = 'unknown'
