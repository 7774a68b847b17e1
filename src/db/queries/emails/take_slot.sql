-- Takes the next slot of a bucket of the pace, unless that is after :latest.
INSERT INTO pace (name, next_free_at) VALUES (:bucket, :now + :ms)
ON CONFLICT (name) DO UPDATE SET next_free_at = max(next_free_at, :now) + :ms WHERE next_free_at <= :latest
RETURNING next_free_at - :ms AS slot_at
