-- Reads the pause of :scope after an operator has set or lifted it, in the columns of list_pauses.sql. A scope is a
-- family (kind of mail), a provider, or '*' for all mail. `strikes` counts consecutive failures.
SELECT
  -- `probing` means that a test call is running. `behind` would mark a pause that waits to take over from another.
  scope, reason, until, strikes, set_by, probe_token IS NOT NULL AS probing, created_at, 0 AS behind,
  -- The mail whose failure began an automatic pause.
  iif(set_by = 'system', outbox_id, NULL) AS caused_by
FROM pauses
WHERE scope = :scope
