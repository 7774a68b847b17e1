-- Deletes the rate limit buckets that have been idle since :full_since. It runs every minute.
--
-- `pace` holds each rate limit bucket with the time of its next free slot.
DELETE FROM pace
WHERE name IN (SELECT name FROM pace WHERE next_free_at < :full_since ORDER BY next_free_at LIMIT :rows_max)
