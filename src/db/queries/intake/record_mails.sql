-- Inserts a mail for each intent that is not a duplicate. Each item `j` of :intents is an app's request for one mail.
--
-- - `letter_bytes` is the size of the content and its attachments.
-- - `relay_at` is when the relay next checks a mail. It is set only while the mail is waiting or being sent.
-- - `send_id` is the hash of an intent's `id`, a collapse key: intents that share it result in one waiting mail.
INSERT INTO outbox (
  id, family, template, revision, fingerprint, fingerprint_version, fingerprint_secret_id, recipient_hash,
  idempotency_key, status, cause, publish_count, relay_at, not_before, not_after, letter_bytes, created_at,
  updated_at, settled_at, send_id, replay_batch, priority, bulk, domain_hash, app, via_emails, batch_of, app_tokens,
  search_text, published_at
)
WITH intents AS MATERIALIZED (SELECT key, value FROM json_each(:intents))
SELECT
  j.value ->> 'id', j.value ->> 'family', j.value ->> 'template', j.value ->> 'revision', j.value ->> 'fingerprint',
  j.value ->> 'fingerprint_version', j.value ->> 'fingerprint_secret_id', j.value ->> 'recipient_hash',
  j.value ->> 'idempotency_key', j.value ->> 'status', j.value ->> 'cause', j.value ->> 'publish_count',
  j.value ->> 'relay_at', j.value ->> 'not_before', j.value ->> 'not_after', j.value ->> 'letter_bytes', :now, :now,
  CASE WHEN j.value ->> 'status' IN ('shadowed', 'expired', 'external') THEN :now END,
  j.value ->> 'send_id', :replay, j.value ->> 'priority', j.value ->> 'bulk', j.value ->> 'domain_hash',
  j.value ->> 'app', j.value ->> 'via_emails', j.value ->> 'batch_of', j.value ->> 'app_tokens',
  j.value ->> 'search_text',
  -- A `published_at` of 0 stands in for the mail's first row in `events`, which saves a write.
  iif(j.value ->> 'cause' = 'recorded' AND :replay IS NULL, 0, NULL)
FROM intents j
-- An intent with a stored key is a duplicate, whatever its collapse key.
WHERE
  NOT EXISTS (SELECT 1 FROM json_each(j.value, '$.keys') k JOIN intent_keys known ON known.key = k.value ->> 'key')
  -- `again` marks an intent that repeats an earlier one of this request, or that the settings refuse.
  AND NOT j.value ->> 'again'
  AND (
    j.value ->> 'send_id' IS NULL
    -- Of the new intents with one collapse key, only the first is recorded, and none while such a mail is unfinished.
    OR j.key IN (
      SELECT min(h.key)
      FROM intents h
      WHERE h.value ->> 'send_id' IS NOT NULL
        AND NOT EXISTS (
          SELECT 1
          FROM json_each(h.value, '$.keys') k
          JOIN intent_keys known ON known.key = k.value ->> 'key'
        )
        AND NOT EXISTS (
          SELECT 1
          FROM outbox named
          WHERE named.send_id = h.value ->> 'send_id' AND named.relay_at IS NOT NULL
        )
        -- A mail from an earlier run of this request, whose response was lost, counts as unfinished.
        AND h.value ->> 'send_id' NOT IN (
          SELECT own.send_id
          FROM intents s
          JOIN outbox own ON own.id = s.value ->> 'id'
          WHERE own.send_id IS NOT NULL
        )
      -- Intents that end at once, such as expired ones, are grouped separately so that they displace no sendable mail.
      GROUP BY h.value ->> 'send_id', h.value ->> 'relay_at' IS NULL
    )
  )
ORDER BY j.key
