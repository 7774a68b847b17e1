-- Deletes old closed parking entries. Their bodies were removed when they were closed.
DELETE FROM parking
WHERE hash IN (
  SELECT hash FROM parking WHERE state <> 'parked' AND closed_at <= :closed_until
    ORDER BY closed_at, hash LIMIT :rows_max)
