-- Reads the pause of :scope after an operator has set or lifted it, in the columns of list_pauses.sql. A scope is a
-- family, a provider, or '*' for all mail. `strikes` counts consecutive failures.
SELECT
  -- `probing` means that a probe has begun and has no result yet. A probe is a call, with a real mail or as a health
  -- check, that tests whether the provider works again, so that the pause can end.
  --
  -- `behind` marks an operator's shorter pause that waits in `pauses_behind` until a longer one of its scope is lifted.
  -- It is always 0 here, because this statement reads only `pauses`, which holds the longer one.
  scope, reason, until, strikes, set_by, probe_token IS NOT NULL AS probing, created_at, 0 AS behind,
  -- The mail whose failure began an automatic pause.
  iif(set_by = 'system', outbox_id, NULL) AS caused_by
FROM pauses
-- A scope without a pause of its own has one of those that were lifted with it.
WHERE {is_lifted_with_scope}
ORDER BY scope <> :scope, until DESC
LIMIT 1
