-- Gives back the probes that have neither ended nor renewed their pause, so that the next mail may probe.
UPDATE pauses SET probe_token = NULL, until = :now
WHERE probe_token = :token AND scope IN (SELECT value FROM json_each(:scopes))
