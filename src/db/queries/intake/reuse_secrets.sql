-- Copies the secret (a one-time code or link) of an earlier mail into its newly stored correction (`inserted`). For
-- example, an app sends the code 1234 under the key `signup-7`, and then a correction with the code 5678. The
-- correction goes out with 1234, so that the recipient sees only one code.
--
-- Each item `j` of the JSON list :intents is one requested mail. Its `facts` are hashes of its key that are the same
-- for the original and all corrections. `letter_secrets` maps those hashes to mails, and `letters` holds each mail's
-- content.
UPDATE letters
SET body = json_set(letters.body, '$.secret', json(inherited.secret))
-- `inherited` pairs the id of each new mail with the secret that it should have.
FROM (
  SELECT
    inserted.id,
    -- The secret of the earliest mail `o` with this key that this recipient has got or may still get.
    (
      SELECT l.body -> '$.secret'
      FROM json_each(j.value, '$.facts') h
      JOIN letter_secrets secret_link ON secret_link.fact = h.value
      JOIN letters l ON l.outbox_id = secret_link.outbox_id
      JOIN outbox o ON o.id = secret_link.outbox_id
      WHERE o.recipient_hash = j.value ->> 'recipient_hash'
        -- Skip mails that ended unsent (`shadowed` means recorded only as a trial). An operator's resend counts in any
        -- state, because its original may have arrived.
        AND (o.resend > 0 OR o.status NOT IN ('suppressed', 'expired', 'canceled', 'failed', 'shadowed'))
        AND l.body -> '$.secret' IS NOT NULL
      ORDER BY o.seq
      LIMIT 1
    ) AS secret
  FROM json_each(:intents) j
  JOIN outbox inserted ON inserted.id = j.value ->> 'id'
  -- Never change a mail that a Worker has picked up for sending, as one may have if this transaction is a repetition.
  WHERE inserted.claim_count = 0
) AS inherited
WHERE letters.outbox_id = inherited.id AND inherited.secret IS NOT NULL
  AND letters.body -> '$.secret' IS NOT inherited.secret
