-- When a restore's pauses are lifted, gives each family back the longest of its other pauses that has not expired. A
-- family has only one row in `pauses`, so the others were kept in `pauses_behind`.
INSERT OR REPLACE INTO pauses (scope, reason, until, strikes, set_by, created_at)
SELECT scope, reason, max(until), 1, 'operator', created_at FROM pauses_behind
WHERE scope IN {restore_pauses} AND until > :now
GROUP BY scope
