-- Schedules the next look-up of mails that are still unknown.
UPDATE outbox
SET look_ups = max(look_ups, j.value ->> 'look_ups'), look_up_at = j.value ->> 'look_up_at'
FROM json_each(:findings) j
WHERE outbox.id = j.value ->> 'id' AND outbox.status = 'unknown'
