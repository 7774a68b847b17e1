-- Defines the recursive table `mail`: the stored mails that a request repeats, and any mails that operators sent in
-- their place (`replacement`, whose `first_id` is the original's id). Each item `requested` of the JSON list :intents
-- is one requested mail.
--
-- {mail_by_key} is the id of the stored mail with the same deduplication key as `requested`, or NULL.
mail (id) AS (
  SELECT {mail_by_key}
  FROM json_each(:intents) requested
  UNION
  SELECT replacement.id
  FROM mail
  JOIN outbox replacement ON replacement.first_id = mail.id
)
