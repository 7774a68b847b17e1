-- Reserves calls within a provider's rate limit for looking up the mails :ids. A look-up asks the provider whether it
-- has accepted a mail whose outcome is unknown, as after a timeout.
--
-- `pace.next_free_at` is when the provider may next be called, and each reserved call advances it by :interval_ms. For
-- example, 2 mails with up to 3 calls each (:calls_max) at 500 ms advance it by 3 seconds.
INSERT INTO pace (name, next_free_at)
SELECT needed.provider, max(:now, coalesce(p.next_free_at, 0)) + needed.calls * :interval_ms
FROM (
  -- {look_up_provider} is the name of the provider to query about the mail `o`. Only Resend offers look-ups, so min()
  -- merely reduces the rows to one name.
  SELECT min({look_up_provider}) AS provider, count(*) * :calls_max AS calls
  -- {mails_to_look_up} gives the mails `o` among :ids that still need a look-up.
  FROM {mails_to_look_up}
) AS needed
LEFT JOIN pace p ON p.name = needed.provider
WHERE needed.calls > 0
  AND needed.provider IS NOT NULL
  -- An interval of 0 means that there is no rate limit, and so nothing to reserve.
  AND :interval_ms > 0
  -- The caller waits at most :wait_ms_max for its first call, so it could not use a later reservation.
  AND coalesce(p.next_free_at, 0) <= :now + :wait_ms_max
ON CONFLICT (name) DO UPDATE
SET next_free_at = excluded.next_free_at
