-- Lists all pauses (temporary stops of sending) for an operator. `scope` is what is paused: all mail, one kind of mail,
-- or a provider. `strikes` counts consecutive failures, `probing` means that a test call is running, and `caused_by` is
-- the mail that hit the fault.
--
-- A scope has only one pause in force. An operator's shorter pause of the same scope waits in `pauses_behind`, and
-- takes over if the longer one is lifted.
SELECT
  scope, reason, until, strikes, set_by, probe_token IS NOT NULL AS probing, created_at, 0 AS behind,
  iif(set_by = 'system', outbox_id, NULL) AS caused_by
FROM pauses
UNION ALL
-- The same columns for the pauses that wait to take over (`behind` = 1).
SELECT scope, reason, until, 1, 'operator', 0, created_at, 1, NULL
FROM pauses_behind
ORDER BY scope, behind, until DESC
LIMIT 1000
