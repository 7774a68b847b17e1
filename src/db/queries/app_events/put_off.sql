-- Gives back the deliveries that failed or were not tried, while this run still has their lease.
UPDATE outbox_deliveries
SET next_try_at = j.value ->> 'next_try_at', lease_token = NULL, tries = tries + (j.value ->> 'error' IS NOT NULL),
  last_error = coalesce(j.value ->> 'error', last_error)
FROM json_each(:deliveries) j
WHERE event_seq = j.value ->> 'seq' AND lease_token = :token
