-- Deletes the quarantine entries that were closed by :closed_until. Their bodies were removed when they were closed.
--
-- `parking` is the quarantine for unreadable input, and 'parked' marks an open entry.
DELETE FROM parking
WHERE hash IN (
  SELECT hash
  FROM parking
  WHERE state <> 'parked' AND closed_at <= :closed_until
  ORDER BY closed_at, hash
  LIMIT :rows_max
)
