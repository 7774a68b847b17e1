-- Defines the recursive table `mail`: the stored mails that a request repeats, and any mails that operators sent in
-- their place (`again`, whose `first_id` is the original's id). Each item `j` of the JSON list :intents is one
-- requested mail.
--
-- {known_mail} is the id of the stored mail with the same deduplication key as `j`, or NULL.
mail (id) AS (
  SELECT {known_mail}
  FROM json_each(:intents) j
  UNION
  SELECT again.id
  FROM mail
  JOIN outbox again ON again.first_id = mail.id
)
