-- Discards the quarantine entries of refused letterbox rows that mention a person; a trigger then empties those rows.
-- This is a step of `forget`, which erases one person's data. :letters lists [id, edits] for each row, so that a row
-- edited since it was read is skipped.
--
-- `parking` is the quarantine for unreadable input, and 'parked' marks an open entry.
UPDATE parking
SET state = 'discarded', closed_at = :now
WHERE state = 'parked'
  AND hash IN (
    SELECT 'box-' || l.id
    FROM json_each(:letters) j
    CROSS JOIN letterbox l ON l.id = j.value ->> 0
    WHERE l.refused IS NOT NULL AND l.edits = j.value ->> 1
  )
RETURNING 1
