-- An app can request a mail by inserting a row into the table `letterbox`, within its own transaction. This statement
-- closes the rows whose mails have just been stored: it links each row to its mail, and erases the request (`intent`).
UPDATE letterbox
SET
  closed_at = :now, refused = NULL, intent = '', outbox_id = adopted.id,
  -- `secret` is only a label. If the mail's content (in the table `letters`) has one-time codes or links, it is
  -- 'stored' if they are this row's, and 'reused' if they come from an earlier request for the same mail.
  secret = (
    SELECT CASE WHEN content.body -> '$.secret' = json(adopted.own_secret) THEN 'stored' ELSE 'reused' END
    FROM letters content
    WHERE content.outbox_id = adopted.id AND content.body -> '$.secret' IS NOT NULL
  )
FROM (
  SELECT
    source.value ->> 'letterbox_row' AS letterbox_row, requested.value ->> 'secret' AS own_secret,
    -- {resulting_mail} is the id of the mail that was inserted for `requested`, or of the mail that `requested`
    -- duplicates.
    {resulting_mail} AS id
  -- Pair each letterbox row with its parsed request `requested`.
  FROM json_each(:letterbox_rows) source
  JOIN json_each(:intents) requested ON requested.key = source.value ->> 'position'
  -- {fingerprint_conflict} is true if `requested` reuses a deduplication key for a different mail.
  WHERE NOT {fingerprint_conflict}
) AS adopted
WHERE letterbox.id = adopted.letterbox_row AND letterbox.outbox_id IS NULL AND adopted.id IS NOT NULL
RETURNING id
