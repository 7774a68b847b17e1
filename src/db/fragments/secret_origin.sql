-- Expression: tells an app whether its mail carries the secret (a one-time code or link) that it has just submitted.
--
-- `requested.value` is the submitted mail as JSON, and `o` is the mail that was stored for it or that it duplicates.
--
-- - 'stored': `o` has the submitted secret.
-- - 'reused': `o` has the secret of an earlier request, as a revision without its own has.
-- - NULL: `o` has no secret, or its content (in `letters`) has been deleted.
CASE
  -- `letter_secrets` lists the mails from templates that have a secret.
  WHEN requested.value -> 'secret_lookup_keys' IS NOT NULL
    AND EXISTS (SELECT 1 FROM letter_secrets WHERE outbox_id = o.id)
    THEN (
      SELECT iif(content.body -> '$.secret' = json(requested.value ->> 'secret'), 'stored', 'reused')
      FROM letters content
      WHERE content.outbox_id = o.id
    )
END
