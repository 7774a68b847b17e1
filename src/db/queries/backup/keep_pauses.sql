-- Lets the families' pauses that only a person may end wait behind those of the restore.
INSERT OR REPLACE INTO pauses_behind (scope, reason, until, created_at)
SELECT scope, reason, until, created_at FROM pauses
WHERE until > :now AND strikes > 0 AND reason <> 'restored' AND (set_by = 'operator' OR reason IN {rate_reasons})
