-- Puts the longest of each scope's saved pauses in force, be it the backup's or that of the replaced database.
INSERT OR REPLACE INTO pauses (scope, reason, until, strikes, set_by, created_at)
-- SQLite takes the other columns from the row with max(until). A `strikes` of 1 marks the pause as not lifted.
SELECT scope, reason, max(until), 1, 'operator', created_at
FROM pauses_behind
WHERE until > :now
GROUP BY scope
