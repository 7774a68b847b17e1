-- Counts a request that is passed on to Resend in its own bucket, unless that or the provider's is too full.
INSERT INTO pace (name, next_free_at)
SELECT :own_bucket, :now + :own_ms
WHERE NOT EXISTS (SELECT 1 FROM pace WHERE name = :own_bucket AND next_free_at > :own_latest)
  AND NOT EXISTS (SELECT 1 FROM pace WHERE name = :bucket AND next_free_at > :latest)
ON CONFLICT (name) DO UPDATE SET next_free_at = max(next_free_at, :now) + :own_ms
