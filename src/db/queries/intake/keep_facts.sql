-- Links new mails to their facts, if they bring a secret or have to repeat an earlier one.
INSERT INTO letter_secrets (fact, outbox_id)
SELECT k.value, own.id
FROM json_each(:intents) j JOIN outbox own ON own.id = j.value ->> 'id', json_each(j.value, '$.facts') k
WHERE own.claim_count = 0
  AND (j.value ->> 'secret' IS NOT NULL
      OR EXISTS (SELECT 1
        FROM json_each(j.value, '$.facts') h JOIN letter_secrets kept ON kept.fact = h.value
          JOIN letters l ON l.outbox_id = kept.outbox_id JOIN outbox o ON o.id = kept.outbox_id
        WHERE o.recipient_hash = j.value ->> 'recipient_hash'
          AND (o.resend > 0 OR o.status NOT IN ('suppressed', 'expired', 'canceled', 'failed', 'shadowed'))
          AND l.body -> '$.secret' IS NOT NULL))
ON CONFLICT (fact, outbox_id) DO NOTHING
