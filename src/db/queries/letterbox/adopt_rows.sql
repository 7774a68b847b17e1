-- An app can request a mail by inserting a row into the table `letterbox`, within its own transaction. This statement
-- closes the rows whose mails have just been stored. It links each row to its mail, erases the request (`intent`), and
-- clears the error code (`refused`) that an earlier try may have left.
--
-- Each item `requested` of :intents is a parsed request. Each item `source` of :letterbox_rows has a row's id and the
-- `position` of its request in :intents. `adopted` pairs each row with the id of its mail.
UPDATE letterbox
SET
  closed_at = :now, refused = NULL, intent = '', outbox_id = adopted.id,
  -- The column `secret` tells the app which one-time code or link the recipient gets:
  --
  -- - 'stored': the one from this row (`own_secret`).
  -- - 'reused': the one from an earlier request.
  -- - NULL: the mail's content has none.
  secret = (
    SELECT CASE WHEN content.body -> '$.secret' = json(adopted.own_secret) THEN 'stored' ELSE 'reused' END
    FROM letters content
    WHERE content.outbox_id = adopted.id AND content.body -> '$.secret' IS NOT NULL
  )
FROM (
  SELECT
    source.value ->> 'letterbox_row' AS letterbox_row, requested.value ->> 'secret' AS own_secret,
    -- {mail_by_key} is the id of the mail that was inserted for `requested`, or that `requested` duplicates.
    {mail_by_key} AS id
  FROM json_each(:letterbox_rows) source
  JOIN json_each(:intents) requested ON requested.key = source.value ->> 'position'
  -- {fingerprint_conflict} is true if `requested` reuses a deduplication key for a different mail. Such a row gets no
  -- mail, and another statement closes it with an error code.
  WHERE NOT {fingerprint_conflict}
) AS adopted
WHERE letterbox.id = adopted.letterbox_row AND letterbox.outbox_id IS NULL AND adopted.id IS NOT NULL
RETURNING id
