-- Inserts the mails that an app submits, except for duplicates. Each item `j` of :intents is one requested mail, whose
-- members Rust has prepared for the columns of the same names. `j.key` is its position in the request.
--
-- There are two kinds of duplicate:
--
-- - Its deduplication key, such as `order-7`, is already in `intent_keys`. `keys` lists the hashes of that key.
-- - It has the same `send_id` as an unfinished mail (one whose `relay_at` is set). `send_id` is the hash of an optional
--   label from the app: ten requests labelled "digest" result in one mail while the first still waits.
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
  -- `settled_at` is set if the mail starts in a final state: a dry run, too late, or sent by another system.
  CASE WHEN j.value ->> 'status' IN ('shadowed', 'expired', 'external') THEN :now END,
  -- :replay names the backlog that the app is submitting, and is NULL for an ordinary request.
  j.value ->> 'send_id', :replay, j.value ->> 'priority', j.value ->> 'bulk', j.value ->> 'domain_hash',
  j.value ->> 'app', j.value ->> 'via_emails', j.value ->> 'batch_of', j.value ->> 'app_tokens',
  j.value ->> 'search_text',
  -- A `published_at` of 0 keeps a trigger from logging the usual "recorded" event, which saves a write.
  iif(j.value ->> 'cause' = 'recorded' AND :replay IS NULL, 0, NULL)
FROM intents j
-- Skip the first kind of duplicate.
WHERE
  NOT EXISTS (SELECT 1 FROM json_each(j.value, '$.keys') k JOIN intent_keys known ON known.key = k.value ->> 'key')
  -- Rust sets `again` on an item that repeats an earlier one of this request, or that the settings refuse.
  AND NOT j.value ->> 'again'
  AND (
    j.value ->> 'send_id' IS NULL
    -- Skip the second kind of duplicate: for each label, insert only the first item `h` that passes three checks.
    OR j.key IN (
      SELECT min(h.key)
      FROM intents h
      WHERE h.value ->> 'send_id' IS NOT NULL
        -- 1. Its deduplication key is new.
        AND NOT EXISTS (
          SELECT 1
          FROM json_each(h.value, '$.keys') k
          JOIN intent_keys known ON known.key = k.value ->> 'key'
        )
        -- 2. No unfinished mail has its label.
        AND NOT EXISTS (
          SELECT 1
          FROM outbox unfinished
          WHERE unfinished.send_id = h.value ->> 'send_id' AND unfinished.relay_at IS NOT NULL
        )
        -- 3. No earlier run of this transaction, whose response was lost, has inserted a mail with its label.
        AND h.value ->> 'send_id' NOT IN (
          SELECT inserted.send_id
          FROM intents item
          JOIN outbox inserted ON inserted.id = item.value ->> 'id'
          WHERE inserted.send_id IS NOT NULL
        )
      -- Items that end at once, such as expired ones, are grouped separately so that they displace no sendable mail.
      GROUP BY h.value ->> 'send_id', h.value ->> 'relay_at' IS NULL
    )
  )
ORDER BY j.key
