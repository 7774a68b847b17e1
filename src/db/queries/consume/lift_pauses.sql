-- Removes the pauses whose probe has proved that the provider works, if that probe is still this claim's.
DELETE FROM pauses WHERE probe_token = :token AND scope IN (SELECT value FROM json_each(:scopes))
RETURNING scope
