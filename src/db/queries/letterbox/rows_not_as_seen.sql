-- Guard: refuses the adoption if a letter was rewritten or removed since it was read. A letter that was adopted
-- meanwhile does not count as changed.
INSERT INTO guards (broken)
SELECT 'letter'
FROM json_each(:seen) l LEFT JOIN letterbox ON letterbox.id = l.value ->> 0
WHERE letterbox.seq IS NOT l.value ->> 1 OR (letterbox.outbox_id IS NULL AND letterbox.edits <> l.value ->> 2)
LIMIT 1
