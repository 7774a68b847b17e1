-- Returns the rate limit slots that a look-up reserved and did not use, unless later slots have been reserved since. A
-- look-up queries the provider about a mail whose outcome is `unknown`.
--
-- `pace` holds each rate limit bucket with the time of its next free slot.
UPDATE pace
SET next_free_at = :used_until
WHERE name = :provider AND next_free_at = :taken_until
