-- Removes the pauses whose probe has proved that the provider works, if that probe is still this claim's.
-- A partial pause needs no probe.
DELETE FROM pauses WHERE (probe_token = :token OR {is_partial}) AND scope IN (SELECT value FROM json_each(:scopes))
RETURNING scope
