-- Ends the pauses of :scopes after a successful call to the provider. A pause suspends sending, typically after a
-- fault, for its `scope`: a kind of mail, a provider, or '*' for all mail.
--
-- A full pause ends only if this Worker (:token) reserved the call that tested the provider (`probe_token`). A partial
-- pause ({is_partial_pause}), which stops only bulk mail and retries, ends whatever the token.
--
-- This also runs with an empty :token before an operator's pause is stored, to remove just a partial pause.
DELETE FROM pauses
WHERE (probe_token = :token OR {is_partial_pause}) AND scope IN (SELECT value FROM json_each(:scopes))
RETURNING scope
