-- Deletes buckets of the pace that have been idle for long.
DELETE FROM pace
WHERE name IN (SELECT name FROM pace WHERE next_free_at < :full_since ORDER BY next_free_at LIMIT :rows_max)
