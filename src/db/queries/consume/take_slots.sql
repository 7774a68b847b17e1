-- The next slots of the pace come after those of the attempts that were opened, bucket by bucket.
INSERT INTO pace (name, next_free_at)
SELECT t.value ->> 'bucket', max(a.planned_at + (t.value ->> 'ms'))
FROM json_each(:takes) t JOIN attempts a ON a.id = t.value ->> 'attempt'
GROUP BY t.value ->> 'bucket'
ON CONFLICT (name) DO UPDATE SET next_free_at = max(next_free_at, excluded.next_free_at)
