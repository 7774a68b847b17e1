-- Erases refused mail requests that mention a person. This is a step of `sealpost forget`, which erases one person's
-- data.
--
-- Apps can request a mail by inserting a row into `letterbox`. A refused row gets an open ('parked') entry in the
-- quarantine table `parking`, with the key 'box-' plus its id. Discarding that entry fires a trigger that empties the
-- row.
UPDATE parking
SET state = 'discarded', closed_at = :now
WHERE state = 'parked'
  AND hash IN (
    SELECT 'box-' || l.id
    -- Each item is [row id, number of edits when it was read], so a row that has been edited since is skipped.
    FROM json_each(:letters) j
    CROSS JOIN letterbox l ON l.id = j.value ->> 0
    WHERE l.refused IS NOT NULL AND l.edits = j.value ->> 1
  )
RETURNING 1
