-- Links each newly recorded mail (`own`) to its fact, if it has a secret or must repeat the secret of an earlier
-- revision. reuse_secrets.sql follows these links. Each item `j` of :intents is an app's request for one mail.
--
-- - `letters` holds each mail's content.
-- - `letter_secrets` links a fact (a key without its revision) to the mails that carry its one-time codes or links.
INSERT INTO letter_secrets (fact, outbox_id)
SELECT k.value, own.id
FROM json_each(:intents) j
JOIN outbox own ON own.id = j.value ->> 'id', json_each(j.value, '$.facts') k
WHERE own.claim_count = 0
  AND (
    j.value ->> 'secret' IS NOT NULL
    -- The same recipient has got, or may still get, a mail `o` with a secret for this fact.
    OR EXISTS (
      SELECT 1
      FROM json_each(j.value, '$.facts') h
      JOIN letter_secrets kept ON kept.fact = h.value
      JOIN letters l ON l.outbox_id = kept.outbox_id
      JOIN outbox o ON o.id = kept.outbox_id
      WHERE o.recipient_hash = j.value ->> 'recipient_hash'
        AND (o.resend > 0 OR o.status NOT IN ('suppressed', 'expired', 'canceled', 'failed', 'shadowed'))
        AND l.body -> '$.secret' IS NOT NULL
    )
  )
ON CONFLICT (fact, outbox_id) DO NOTHING
