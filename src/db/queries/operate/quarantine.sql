-- Parks unreadable input. Input that is seen again reopens its entry and restores a body that was removed.
INSERT INTO parking (hash, source, reason, origin, body, body_bytes, first_seen_at, last_seen_at)
SELECT j.value ->> 'hash', j.value ->> 'source', j.value ->> 'reason', j.value ->> 'origin', j.value ->> 'body',
  j.value ->> 'body_bytes', :now, :now
FROM json_each(:quarantined) j
WHERE true
ON CONFLICT (hash) DO UPDATE SET
  times = times + 1, last_seen_at = :now, state = 'parked', closed_at = NULL,
  body = CASE WHEN body = '' THEN excluded.body ELSE body END, origin = coalesce(origin, excluded.origin)
