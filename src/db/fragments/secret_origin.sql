-- Expression: tells an app whether its mail carries the secret (a one-time code or link) that it has just submitted. A
-- repeated or corrected request may bring a new code while the mail keeps the old one, which the recipient then gets.
--
-- `requested.value` is the submitted mail as JSON, and `o` is the mail that was stored for it or that it duplicates.
--
-- - 'stored': `o` has the submitted secret.
-- - 'reused': `o` has the secret of an earlier request.
-- - NULL: `o` has no secret, or its content (in `letters`) has been deleted.
CASE
  -- Does `o` have a secret? `letter_secrets` lists such mails, each under `fact`, a hash of its deduplication key.
  WHEN EXISTS (
    SELECT 1
    FROM json_each(requested.value, '$.secret_lookup_keys') key_hash
    JOIN letter_secrets secret_link ON secret_link.fact = key_hash.value AND secret_link.outbox_id = o.id
  )
    THEN (
      SELECT iif(content.body -> '$.secret' = json(requested.value ->> 'secret'), 'stored', 'reused')
      FROM letters content
      WHERE content.outbox_id = o.id
    )
END
