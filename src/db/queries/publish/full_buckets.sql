-- Lists the rate limit buckets that have no free slot now, so that the relay can decide which bulk mails to queue.
--
-- `pace` holds each rate limit bucket with the time of its next free slot.
SELECT name, next_free_at FROM pace WHERE next_free_at > :now
