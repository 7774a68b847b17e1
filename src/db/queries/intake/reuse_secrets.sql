-- Gives new letters the secret of the earliest mail of the same fact that the recipient has got or may still get. A
-- letter that was claimed is not changed, even if a second run finds that an earlier mail went out after all.
UPDATE letters
SET body = json_set(letters.body, '$.secret', json(page.secret))
FROM (SELECT own.id,
    (SELECT l.body -> '$.secret'
      FROM json_each(j.value, '$.facts') h JOIN letter_secrets kept ON kept.fact = h.value
        JOIN letters l ON l.outbox_id = kept.outbox_id JOIN outbox o ON o.id = kept.outbox_id
      WHERE o.recipient_hash = j.value ->> 'recipient_hash'
        AND (o.resend > 0 OR o.status NOT IN ('suppressed', 'expired', 'canceled', 'failed', 'shadowed'))
        AND l.body -> '$.secret' IS NOT NULL
      ORDER BY o.seq LIMIT 1) AS secret
  FROM json_each(:intents) j JOIN outbox own ON own.id = j.value ->> 'id' WHERE own.claim_count = 0) AS page
WHERE letters.outbox_id = page.id AND page.secret IS NOT NULL AND letters.body -> '$.secret' IS NOT page.secret
