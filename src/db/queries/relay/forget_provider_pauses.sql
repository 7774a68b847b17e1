-- Runs every minute, and deletes obsolete pauses of single providers: those that an operator has lifted, and those of
-- providers that are not configured any more. :scopes lists the configured ones as 'provider:NAME', and is empty if
-- there is no fallback provider.
--
-- Lifting a pause sets `strikes`, its count of consecutive failures, to 0, and `until`, its end, to the time of the
-- lift.
DELETE FROM pauses
WHERE scope LIKE 'provider:%'
  -- A delayed run leaves newer pauses alone, because they may come from a deployment with other providers.
  AND created_at <= :now
  AND ((strikes = 0 AND until <= :now) OR scope NOT IN (SELECT value FROM json_each(:scopes)))
