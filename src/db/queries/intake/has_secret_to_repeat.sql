-- Returns for each `requested` mail of the JSON list :intents whether a stored mail has a secret that it would repeat.
SELECT EXISTS (
  SELECT 1
  -- {mails_with_secret} is the FROM and WHERE that find such mails.
  {mails_with_secret}
) AS has_secret
FROM json_each(:intents) requested
ORDER BY requested.key
