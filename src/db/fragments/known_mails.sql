-- Defines the recursive table `mail`: the recorded mails that have the keys of :intents, and the mails that operators
-- sent in their place.
--
-- `first_id` links an original mail and the mails that operators sent in its place.
mail (id) AS (
  SELECT {known_mail}
  FROM json_each(:intents) j
  UNION
  SELECT again.id
  FROM mail
  JOIN outbox again ON again.first_id = mail.id
)
