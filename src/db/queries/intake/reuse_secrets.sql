-- Makes a newly recorded mail (`own`) repeat the secret of an earlier revision, so that the recipient gets the same
-- code or link each time. Each item `j` of :intents is an app's request for one mail.
--
-- - `letters` holds each mail's content.
-- - `letter_secrets` links a fact (a key without its revision) to the mails that carry its one-time codes or links.
UPDATE letters
SET body = json_set(letters.body, '$.secret', json(page.secret))
FROM (
  SELECT
    own.id,
    -- The secret of the earliest mail of the same fact that this recipient has got or may still get.
    (
      SELECT l.body -> '$.secret'
      FROM json_each(j.value, '$.facts') h
      JOIN letter_secrets kept ON kept.fact = h.value
      JOIN letters l ON l.outbox_id = kept.outbox_id
      JOIN outbox o ON o.id = kept.outbox_id
      WHERE o.recipient_hash = j.value ->> 'recipient_hash'
        AND (o.resend > 0 OR o.status NOT IN ('suppressed', 'expired', 'canceled', 'failed', 'shadowed'))
        AND l.body -> '$.secret' IS NOT NULL
      ORDER BY o.seq
      LIMIT 1
    ) AS secret
  FROM json_each(:intents) j
  JOIN outbox own ON own.id = j.value ->> 'id'
  -- A mail that a consumer has claimed never changes, even if a repeated transaction finds that an earlier mail was
  -- sent after all.
  WHERE own.claim_count = 0
) AS page
WHERE letters.outbox_id = page.id AND page.secret IS NOT NULL AND letters.body -> '$.secret' IS NOT page.secret
