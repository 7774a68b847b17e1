-- The buckets of the pace that have no room now.
SELECT name, next_free_at FROM pace WHERE next_free_at > :now
