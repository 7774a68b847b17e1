-- Closes :bucket until :until, so that the mails of its rank leave the provider to a throttled mail of a higher one.
INSERT INTO pace (name, next_free_at)
VALUES (:bucket, :until)
ON CONFLICT (name) DO UPDATE
SET next_free_at = max(next_free_at, excluded.next_free_at)
