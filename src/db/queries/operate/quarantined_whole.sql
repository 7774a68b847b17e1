-- A parking entry with its body. A letter's body is in the letterbox, and may not be valid text.
SELECT hash, source, reason, origin, body_bytes, body = '' AND body_bytes > 0 AS body_gone, times, first_seen_at,
  last_seen_at, state, closed_at,
  CAST(CASE source WHEN 'letterbox' THEN coalesce((SELECT intent FROM letterbox WHERE id = parking.origin), '')
      ELSE body END AS BLOB) AS body
FROM parking
WHERE hash = :hash
