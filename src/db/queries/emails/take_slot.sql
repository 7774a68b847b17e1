-- Takes the provider's next slot, if admit_passed, which runs just before, has counted the request.
INSERT INTO pace (name, next_free_at)
SELECT :bucket, :now + :ms
WHERE changes() > 0
ON CONFLICT (name) DO UPDATE SET next_free_at = max(next_free_at, :now) + :ms
RETURNING next_free_at - :ms AS slot_at
