-- Ends the pauses of :scopes after a successful call to the provider.
--
-- A full pause ends only if this Worker (:token) reserved the call that tested the provider (`probe_token`). Two kinds
-- end whatever the token: a partial pause, and one for an outage (:outage_reasons), where a slow probe may have been
-- followed by the next.
--
-- This also runs with an empty :token before an operator's pause is stored, to remove just those two kinds.
DELETE FROM pauses
WHERE scope IN (SELECT value FROM json_each(:scopes))
  AND (
    probe_token = :token
    OR {is_partial_pause}
    -- A delayed request must not end a later outage.
    OR (reason IN (SELECT value FROM json_each(:outage_reasons)) AND created_at < :now)
  )
RETURNING scope
