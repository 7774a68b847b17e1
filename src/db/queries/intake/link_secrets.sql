-- Indexes each newly stored mail (`inserted`) that has or will inherit a secret, which is a one-time code or link. If
-- the app later sends a correction under the same key, such as `signup-7`, reuse_secrets.sql uses this index to repeat
-- the secret.
--
-- Each item `j` of the JSON list :intents is one requested mail. Its `facts` are hashes of its key that are the same
-- for the original and all corrections. `letter_secrets` maps those hashes to mails, and `letters` holds each mail's
-- content.
INSERT INTO letter_secrets (fact, outbox_id)
SELECT k.value, inserted.id
FROM json_each(:intents) j
JOIN outbox inserted ON inserted.id = j.value ->> 'id', json_each(j.value, '$.facts') k
-- Skip a mail that a Worker has already picked up, which is possible only if this transaction is being repeated.
WHERE inserted.claim_count = 0
  AND (
    j.value ->> 'secret' IS NOT NULL
    -- The mail will inherit a secret: its recipient has got, or may still get, a mail `o` with one under this key.
    OR EXISTS (
      SELECT 1
      FROM json_each(j.value, '$.facts') h
      JOIN letter_secrets secret_link ON secret_link.fact = h.value
      JOIN letters l ON l.outbox_id = secret_link.outbox_id
      JOIN outbox o ON o.id = secret_link.outbox_id
      WHERE o.recipient_hash = j.value ->> 'recipient_hash'
        -- A mail in one of these states was not sent. An operator's resend counts in any state, because its original
        -- may have arrived.
        AND (o.resend > 0 OR o.status NOT IN ('suppressed', 'expired', 'canceled', 'failed', 'shadowed'))
        AND l.body -> '$.secret' IS NOT NULL
    )
  )
ON CONFLICT (fact, outbox_id) DO NOTHING
