-- Copies the secret (a one-time code or link) of an earlier mail into a newly stored revision (`inserted`) that has
-- none. For example, an app sends the code 1234 under the key `signup-7`, then revision 1 with 5678, and then revision
-- 2 without a code. That goes out with 5678.
--
-- Each item of the JSON list :intents is one `requested` mail. `letters` holds each mail's content.
UPDATE letters
SET body = json_set(letters.body, '$.secret', json(inherited.secret))
-- `inherited` pairs the id of each new mail with the secret that it should have.
FROM (
  SELECT
    inserted.id,
    -- The secret of the highest revision `o` with this key and recipient.
    (
      SELECT l.body -> '$.secret'
      -- {mails_with_secret} is the FROM and WHERE that find such mails `o`, with their content `l`.
      {mails_with_secret}
      ORDER BY o.revision DESC, o.seq DESC
      LIMIT 1
    ) AS secret
  FROM json_each(:intents) requested
  JOIN outbox inserted ON inserted.id = requested.value ->> 'id'
  -- Never change a mail that a Worker has picked up for sending, as one may have if this transaction is a repetition.
  WHERE inserted.claim_count = 0
) AS inherited
WHERE letters.outbox_id = inherited.id AND inherited.secret IS NOT NULL AND letters.body -> '$.secret' IS NULL
