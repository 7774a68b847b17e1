-- Indexes each newly stored mail (`inserted`) that has or will inherit a secret, which is a one-time code or link.
--
-- The index serves corrections. A correction is a mail with the same key, such as `signup-7`, and a higher `revision`.
-- If it has no secret, reuse_secrets.sql finds the original in this index, and copies its secret into the correction.
--
-- Each item of the JSON list :intents is one `requested` mail. Its `secret_lookup_keys` are hashes of its key without
-- the revision, so they are the same for the original and all corrections. Each row of `letter_secrets` maps one such
-- hash, in the column `fact`, to a mail.
INSERT INTO letter_secrets (fact, outbox_id)
SELECT key_hash.value, inserted.id
FROM json_each(:intents) requested
JOIN outbox inserted ON inserted.id = requested.value ->> 'id'
JOIN json_each(requested.value, '$.secret_lookup_keys') key_hash
-- Skip a mail that a Worker has already picked up, which is possible only if this transaction is being repeated.
WHERE inserted.claim_count = 0
  AND (
    requested.value ->> 'secret' IS NOT NULL
    -- The mail will inherit a secret: its recipient has a mail `o` with one under this key.
    OR EXISTS (
      SELECT 1
      -- {mails_with_secret} is the FROM and WHERE that find such mails `o`.
      {mails_with_secret}
    )
  )
ON CONFLICT (fact, outbox_id) DO NOTHING
