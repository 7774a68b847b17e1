-- An app can request a mail by inserting a row into the table `letterbox`, within its own transaction. This statement
-- closes the rows whose mails have just been stored: it links each row to its mail, and erases the request (`intent`).
UPDATE letterbox
SET
  closed_at = :now, refused = NULL, intent = '', outbox_id = found.id,
  -- `secret` is only a label. If the mail's content (in the table `letters`) has one-time codes or links, it is
  -- 'stored' if they are this row's, and 'reused' if they come from an earlier request for the same mail.
  secret = (
    SELECT CASE WHEN l.body -> '$.secret' = json(found.own_secret) THEN 'stored' ELSE 'reused' END
    FROM letters l
    WHERE l.outbox_id = found.id AND l.body -> '$.secret' IS NOT NULL
  )
FROM (
  SELECT
    l.value ->> 'letter' AS letter, j.value ->> 'secret' AS own_secret,
    -- {resulting_mail} is the id of the mail that was inserted for `j`, or of the mail that `j` duplicates.
    {resulting_mail} AS id
  -- Pair each letterbox row's id (`letter`) with its parsed request `j`. :letters is unrelated to the table above.
  FROM json_each(:letters) l
  JOIN json_each(:intents) j ON j.key = l.value ->> 'position'
  -- {fingerprint_conflict} is true if `j` reuses a deduplication key for a different mail.
  WHERE NOT {fingerprint_conflict}
) AS found
WHERE letterbox.id = found.letter AND letterbox.outbox_id IS NULL AND found.id IS NOT NULL
RETURNING id
