-- Keeps the shorter pause when an operator pauses a scope that is already paused for another reason, so that each
-- reason has to be lifted separately. The shorter pause is either the new one, or an operator's pause that
-- set_pause.sql is about to replace.
--
-- `pauses_behind` holds operators' pauses that take over when the pause in force is lifted.
INSERT INTO pauses_behind (scope, reason, until, created_at)
SELECT scope, iif(until < :until, reason, :reason), min(until, :until), iif(until < :until, created_at, :now)
FROM pauses
WHERE scope = :scope
  AND reason <> :reason
  AND until > :now
  AND probe_token IS NULL
  AND (until >= :until OR set_by = 'operator')
ON CONFLICT (scope, reason) DO UPDATE
SET until = max(until, excluded.until)
