-- Removes the bodies of old unreadable events. The entry stays open, and the same event brings its body back.
UPDATE parking
SET body = ''
WHERE hash IN (SELECT hash FROM parking WHERE state = 'parked' AND source = 'receipts' AND body <> ''
  AND last_seen_at <= :seen_until
  ORDER BY last_seen_at, hash LIMIT :rows_max)
