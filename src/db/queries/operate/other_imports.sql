-- Lists the imports that can still be undone for the addresses :hashes, with how many of those each has. It runs after
-- an undo, for an operator whose file no longer gives the id under which it was imported.
--
-- `grounds` has a key "IMPORT_ID …" for each import of a suppression, and "before" for an earlier suppression.
SELECT substr(ground.key, 1, instr(ground.key, ' ') - 1) AS import_id, count(DISTINCT s.recipient_hash) AS addresses
FROM suppressions s
CROSS JOIN json_each(s.grounds) ground
WHERE s.recipient_hash IN (SELECT value FROM json_each(:hashes)) AND s.lifted_at IS NULL AND ground.key <> 'before'
GROUP BY import_id
ORDER BY addresses DESC, import_id
LIMIT :rows_max
