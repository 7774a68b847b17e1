-- Removes the pauses of providers that are no longer in use, and all of them once there is no fallback.
DELETE FROM pauses WHERE scope LIKE 'provider:%' AND scope NOT IN (SELECT value FROM json_each(:scopes))
