-- Reserves a rate limit slot of :ms for a request that is passed through to Resend. Returns the slot's time, or no row
-- if it would be after :latest.
--
-- `pace` holds each rate limit bucket with the time of its next free slot.
INSERT INTO pace (name, next_free_at)
VALUES (:bucket, :now + :ms)
ON CONFLICT (name) DO UPDATE
SET next_free_at = max(next_free_at, :now) + :ms
WHERE next_free_at <= :latest
RETURNING next_free_at - :ms AS slot_at
