-- Logs that an operator lifts a page of the blocks that bounces have set, unless there is none. The result is their
-- number.
INSERT INTO operator_log (at, operator, action, subject, result, note, selection)
SELECT :now, :operator, 'bounces_lifted', 'suppressions', CAST(people AS TEXT), :note, :selection
FROM (SELECT count(*) AS people FROM ({bounce_blocks}) WHERE is_liftable)
WHERE people > 0
