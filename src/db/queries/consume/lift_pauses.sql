-- Ends the pauses of :scopes after a successful call to the provider. A pause suspends sending, typically after a
-- fault, for its `scope`: a kind of mail, a provider, or '*' for all mail.
--
-- Normally only the Worker that reserved the test call (`probe_token`) may end a pause. A pause that stops only bulk
-- mail and retries ({is_partial_pause}) needs no reservation, so an empty :token deletes only those.
DELETE FROM pauses
WHERE (probe_token = :token OR {is_partial_pause}) AND scope IN (SELECT value FROM json_each(:scopes))
RETURNING scope
