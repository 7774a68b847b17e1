-- Reschedules the events that a Worker could not post to an app's webhook, and ends its reservation of them (:token).
-- An event that another Worker has reserved since is left alone.
--
-- Each item of :deliveries has the event's `seq`, the `error` (NULL if no post was attempted), and `next_try_at` (NULL
-- to give up).
UPDATE outbox_deliveries
SET
  next_try_at = j.value ->> 'next_try_at', lease_token = NULL,
  tries = tries + (j.value ->> 'error' IS NOT NULL),
  last_error = coalesce(j.value ->> 'error', last_error)
FROM json_each(:deliveries) j
WHERE event_seq = j.value ->> 'seq' AND lease_token = :token
