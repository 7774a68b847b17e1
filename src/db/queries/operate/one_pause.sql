-- The pause of this scope.
SELECT scope, reason, until, strikes, set_by, probe_token IS NOT NULL AS probing, created_at, 0 AS behind,
  iif(set_by = 'system', outbox_id, NULL) AS caused_by
FROM pauses
WHERE scope = :scope
