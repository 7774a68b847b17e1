-- Expression: where the secret (a one-time code or link) in the stored mail `o` comes from. It is 'stored' if it is
-- that of the `requested` mail, 'reused' if it is an earlier request's, and NULL if `o` has none.
CASE
  -- `letter_secrets` lists the mails that have a secret, under the hashes of their deduplication keys.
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
