-- Replaces each pause of a restore by the longest that waits behind it.
INSERT OR REPLACE INTO pauses (scope, reason, until, strikes, set_by, created_at)
SELECT scope, reason, max(until), 1, 'operator', created_at FROM pauses_behind
WHERE scope IN {restore_pauses} AND until > :now
GROUP BY scope
