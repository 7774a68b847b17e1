-- Books the rate limit :bucket until :until, so that its calls leave the provider to an urgent mail.
INSERT INTO pace (name, next_free_at)
VALUES (:bucket, :until)
ON CONFLICT (name) DO UPDATE
SET next_free_at = max(next_free_at, excluded.next_free_at)
