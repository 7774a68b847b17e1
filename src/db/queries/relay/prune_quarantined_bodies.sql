-- Removes the bodies of quarantined provider events (source 'receipts') after the retention, because they contain
-- addresses. The entry stays open, and gets its body back if the event arrives again.
--
-- `parking` is the quarantine for unreadable input, and 'parked' marks an open entry.
UPDATE parking
SET body = ''
WHERE hash IN (
  SELECT hash
  FROM parking
  WHERE state = 'parked' AND source = 'receipts' AND body <> '' AND last_seen_at <= :seen_until
  ORDER BY last_seen_at, hash
  LIMIT :rows_max
)
