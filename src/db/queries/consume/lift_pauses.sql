-- Deletes the pauses of :scopes after a successful probe, if the probe still belongs to :token. A probe is a single
-- call that tests whether a pause can end. A partial pause holds only bulk mail and retries. It needs no probe, so an
-- empty :token deletes only partial pauses.
DELETE FROM pauses
WHERE (probe_token = :token OR {is_partial_pause}) AND scope IN (SELECT value FROM json_each(:scopes))
RETURNING scope
