-- Charges the rate limits for the provider calls that a Worker is about to make. Each item `t` of :slots has an
-- `attempt`, the name of a rate limit (`bucket`), and how many `ms` after that attempt the limit allows the next call.
-- The join drops attempts that were planned but not recorded.
--
-- `pace` has a row for each rate limit, with the earliest time at which it allows the next call.
INSERT INTO pace (name, next_free_at)
SELECT t.value ->> 'bucket', max(a.planned_at + (t.value ->> 'ms'))
FROM json_each(:slots) t
JOIN attempts a ON a.id = t.value ->> 'attempt'
GROUP BY t.value ->> 'bucket'
ON CONFLICT (name) DO UPDATE
SET next_free_at = max(next_free_at, excluded.next_free_at)
