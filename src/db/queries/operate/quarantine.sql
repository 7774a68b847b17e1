-- Stores input that could not be read, such as a malformed queue message, for an operator. Input that is seen again
-- reopens its entry, and restores a body that was removed.
--
-- - `parking` is the quarantine for unreadable input, and 'parked' marks an open entry.
-- - `WHERE true` lets SQLite parse ON CONFLICT after a SELECT.
INSERT INTO parking (hash, source, reason, origin, body, body_bytes, first_seen_at, last_seen_at)
SELECT
  j.value ->> 'hash', j.value ->> 'source', j.value ->> 'reason', j.value ->> 'origin', j.value ->> 'body',
  j.value ->> 'body_bytes', :now, :now
FROM json_each(:quarantined) j
WHERE true
ON CONFLICT (hash) DO UPDATE
SET
  times = times + 1, last_seen_at = :now, state = 'parked', closed_at = NULL,
  body = CASE WHEN body = '' THEN excluded.body ELSE body END,
  origin = coalesce(origin, excluded.origin)
