-- Discards the parking entries of refused letters that name this person. A letter's text is removed with its entry.
UPDATE parking
SET state = 'discarded', closed_at = :now
WHERE state = 'parked' AND source = 'letterbox'
  AND EXISTS (
    SELECT 1 FROM letterbox l WHERE l.id = parking.origin AND l.refused IS NOT NULL
      AND instr(lower(l.intent), :email) > 0)
RETURNING 1
