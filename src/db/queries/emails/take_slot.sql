-- Reserves a turn under the rate limit :bucket, for an app's request that is forwarded to the provider Resend. Calls
-- must be :ms apart. Returns the time at which this call may be made, or no row if that would be after :latest.
--
-- `pace` has a row for each rate limit, with the earliest time at which it allows the next call.
INSERT INTO pace (name, next_free_at)
VALUES (:bucket, :now + :ms)
ON CONFLICT (name) DO UPDATE
SET next_free_at = max(next_free_at, :now) + :ms
WHERE next_free_at <= :latest
RETURNING next_free_at - :ms AS slot_at
