-- Deletes the pauses of providers that an operator has lifted, or that are not among :scopes any more. :scopes is empty
-- if there is no fallback provider. The relay runs this statement every minute. A delayed run leaves pauses newer than
-- :now alone, because they may come from a version with other providers.
--
-- `strikes` counts a pause's consecutive failures, and is 0 once an operator has lifted the pause.
DELETE FROM pauses
WHERE scope LIKE 'provider:%'
  AND created_at <= :now
  AND ((strikes = 0 AND until <= :now) OR scope NOT IN (SELECT value FROM json_each(:scopes)))
