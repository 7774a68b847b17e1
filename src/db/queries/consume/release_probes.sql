-- Gives up a Worker's right to test whether paused sending can resume. Only one Worker at a time (`probe_token`) may
-- make that test call. If it has neither ended nor extended the pause, this marks the pause as expired again, so that
-- the next mail can be the test. :scopes names the pauses.
UPDATE pauses
SET probe_token = NULL, until = :now
WHERE probe_token = :token AND scope IN (SELECT value FROM json_each(:scopes))
