-- Releases the probes of :token that have neither ended nor renewed their pause, so that the next mail may probe. A
-- probe is a single call that tests whether a pause can end.
UPDATE pauses
SET probe_token = NULL, until = :now
WHERE probe_token = :token AND scope IN (SELECT value FROM json_each(:scopes))
