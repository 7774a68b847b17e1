-- When a restore's pauses are lifted, gives each family (kind of mail) back the longest of its other pauses that has
-- not expired. A family has only one row in `pauses`, so the others were kept in `pauses_behind`.
--
-- {restore_pauses} lists the families that a restore paused. It is empty if all mail ('*') was paused later, because
-- the operator then means that pause.
INSERT OR REPLACE INTO pauses (scope, reason, until, strikes, set_by, created_at)
-- SQLite takes the other columns from the row with max(until). A `strikes` of 1 marks the pause as not lifted.
SELECT scope, reason, max(until), 1, 'operator', created_at FROM pauses_behind
WHERE scope IN {restore_pauses} AND until > :now
GROUP BY scope
