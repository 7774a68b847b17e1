-- When two pauses with different reasons meet, keeps the shorter one waiting behind the longer. The shorter one is
-- either the operator's pause that is being replaced, or the new one.
INSERT INTO pauses_behind (scope, reason, until, created_at)
SELECT scope, iif(until < :until, reason, :reason), min(until, :until), iif(until < :until, created_at, :now)
FROM pauses
WHERE scope = :scope AND reason <> :reason AND until > :now AND probe_token IS NULL
  AND (until >= :until OR set_by = 'operator')
ON CONFLICT (scope, reason) DO UPDATE SET until = max(until, excluded.until)
