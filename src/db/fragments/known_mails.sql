-- The recursive table `mail`: the mails that :intents repeat, and those that operators had sent in their place.
mail (id) AS (SELECT {known_mail} FROM json_each(:intents) j
  UNION SELECT again.id FROM mail JOIN outbox again ON again.first_id = mail.id)
