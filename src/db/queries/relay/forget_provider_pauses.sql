-- Removes the pauses of providers that an operator has lifted or that are no longer in use, and all of them once there
-- is no fallback.
DELETE FROM pauses WHERE scope LIKE 'provider:%'
  AND ((strikes = 0 AND until <= :now) OR scope NOT IN (SELECT value FROM json_each(:scopes)))
