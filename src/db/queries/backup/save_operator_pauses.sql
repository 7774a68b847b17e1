-- A restore is about to overwrite `pauses`, with the backup's rows or with its own pauses. This saves the active pauses
-- that only an operator may lift in `pauses_behind`, which outlasts the restore.
--
-- - {rate_reasons} lists the reasons of pauses for too many bounces or complaints.
INSERT INTO pauses_behind (scope, reason, until, created_at)
SELECT scope, reason, until, created_at
FROM pauses
-- `strikes` is 0 for a pause that has been lifted.
WHERE until > :now AND strikes > 0 AND reason <> 'restored' AND (set_by = 'operator' OR reason IN {rate_reasons})
ON CONFLICT (scope, reason) DO UPDATE
SET until = max(until, excluded.until)
