-- Removes the pauses of providers that an operator has lifted or that are no longer in use, and all of them once there
-- is no fallback. A tick that runs late leaves newer pauses alone: they may be those of a version with other providers.
DELETE FROM pauses WHERE scope LIKE 'provider:%' AND created_at <= :now
  AND ((strikes = 0 AND until <= :now) OR scope NOT IN (SELECT value FROM json_each(:scopes)))
