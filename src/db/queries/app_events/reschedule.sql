-- Releases and reschedules the deliveries that failed or were not attempted, if the run :token still has their lease. A
-- delivery is an event that still has to be posted to an app's webhook endpoint. A `next_try_at` of NULL ends its
-- retries.
UPDATE outbox_deliveries
SET
  next_try_at = j.value ->> 'next_try_at', lease_token = NULL,
  tries = tries + (j.value ->> 'error' IS NOT NULL),
  last_error = coalesce(j.value ->> 'error', last_error)
FROM json_each(:deliveries) j
WHERE event_seq = j.value ->> 'seq' AND lease_token = :token
