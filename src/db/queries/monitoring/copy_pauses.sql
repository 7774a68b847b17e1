-- Copies the operators' pauses of these families, so that one which pause_bouncing replaces waits behind the new one.
INSERT OR REPLACE INTO pauses_behind (scope, reason, until, created_at)
SELECT scope, reason, until, created_at FROM pauses
WHERE scope IN (SELECT value FROM json_each(:families)) AND set_by = 'operator' AND until > :now AND probe_token IS NULL
