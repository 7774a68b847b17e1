-- Pauses these families, and any other that still has a scheduled mail: it may have been canceled since the backup.
-- The scope '*' stays free for the breaker and for operators, who must be able to stop the families that flow.
INSERT OR REPLACE INTO pauses (scope, reason, until, strikes, set_by, created_at)
SELECT value, 'restored', :until, 1, 'operator', :now
FROM (SELECT value FROM json_each(:families)
  UNION SELECT family FROM outbox INDEXED BY outbox_due WHERE relay_at IS NOT NULL)
