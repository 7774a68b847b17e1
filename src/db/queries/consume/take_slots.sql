-- Advances the rate limits past the attempts that were just opened. Each item of :takes names an attempt, a bucket, and
-- how many ms the next call in that bucket must wait.
--
-- `pace` holds each rate limit bucket with the time of its next free slot.
INSERT INTO pace (name, next_free_at)
SELECT t.value ->> 'bucket', max(a.planned_at + (t.value ->> 'ms'))
FROM json_each(:takes) t
JOIN attempts a ON a.id = t.value ->> 'attempt'
GROUP BY t.value ->> 'bucket'
ON CONFLICT (name) DO UPDATE
SET next_free_at = max(next_free_at, excluded.next_free_at)
