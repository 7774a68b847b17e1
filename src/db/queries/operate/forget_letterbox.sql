-- Discards the parking entries of the refused letters that name this person, unless a letter has been changed since it
-- was read. A letter's text is removed with its entry.
UPDATE parking
SET state = 'discarded', closed_at = :now
WHERE state = 'parked' AND hash IN (SELECT 'box-' || l.id
  FROM json_each(:letters) j CROSS JOIN letterbox l ON l.id = j.value ->> 0
  WHERE l.refused IS NOT NULL AND l.edits = j.value ->> 1)
RETURNING 1
