-- After restoring an outdated backup, pauses :families and every family (kind of mail) with a scheduled mail, which may
-- have been canceled since. The global scope '*' is left free, so that an outage or an operator can still pause the
-- rest.
INSERT OR REPLACE INTO pauses (scope, reason, until, strikes, set_by, created_at)
-- A `strikes` of 1 marks the pause as not lifted.
SELECT value, 'restored', :until, 1, 'operator', :now
FROM (SELECT value FROM json_each(:families)
  -- `relay_at` is set on every mail that is still waiting.
  UNION SELECT family FROM outbox INDEXED BY outbox_due WHERE relay_at IS NOT NULL)
