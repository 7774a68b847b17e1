-- Inserts the mails that an app submits, except for duplicates. Each item of the JSON list :intents is one `requested`
-- mail, whose members Rust has prepared for the columns of the same names.
--
-- There are two kinds of duplicate:
--
-- - Its deduplication key, such as `order-7`, is already stored: {mail_by_key} finds a mail.
-- - It has the same `send_id` as an unfinished mail (one whose `relay_at` is set). `send_id` is the hash of an optional
--   label from the app, and of the recipients: ten requests to Ann labelled "digest" result in one mail while the first
--   still waits.
INSERT INTO outbox (
  id, family, template, revision, fingerprint, fingerprint_version, fingerprint_secret_id, recipient_hash,
  idempotency_key, status, cause, publish_count, relay_at, not_before, not_after, letter_bytes, created_at,
  updated_at, settled_at, send_id, replay_batch, priority, bulk, domain_hash, app, via_emails, batch_of, app_tokens,
  search_text, hidden_from, timing_hash, committed_at, committed_seq, published_at
)
-- json_each calls an item's position in the list `key`. So `requested.key` is a position, and has nothing to do with
-- deduplication keys.
WITH unknown AS MATERIALIZED (
  SELECT key, value
  FROM json_each(:intents) requested
  -- Skip the first kind of duplicate. Rust sets `skips_insert` on an item that repeats an earlier one of this request,
  -- or that the settings refuse.
  WHERE NOT requested.value ->> 'skips_insert' AND {mail_by_key} IS NULL
)
SELECT
  value ->> 'id', value ->> 'family', value ->> 'template', value ->> 'revision', value ->> 'fingerprint',
  value ->> 'fingerprint_version', value ->> 'fingerprint_secret_id', value ->> 'recipient_hash',
  value ->> 'idempotency_key', value ->> 'status', value ->> 'cause', value ->> 'publish_count',
  value ->> 'relay_at', value ->> 'not_before', value ->> 'not_after', value ->> 'letter_bytes', :now, :now,
  -- `settled_at` is set if the mail starts in a final state: a dry run, too late, sent elsewhere, or canceled.
  CASE WHEN value ->> 'status' IN ('shadowed', 'expired', 'external', 'canceled') THEN :now END,
  -- :replay names the backlog that the app is submitting, and is NULL for an ordinary request.
  value ->> 'send_id', :replay, value ->> 'priority', value ->> 'bulk', value ->> 'domain_hash',
  value ->> 'app', value ->> 'via_emails', value ->> 'batch_of', value ->> 'app_tokens',
  value ->> 'search_text', value ->> 'hidden_from',
  value ->> 'timing_hash', value ->> 'committed_at', value ->> 'committed_seq',
  -- `published_at` is when the mail was queued, and both 0 and NULL mean "not yet". With NULL, a trigger logs the
  -- mail's first event. An ordinary mail gets 0, which saves that write: its first event is derived from this row.
  iif(value ->> 'cause' = 'recorded' AND :replay IS NULL, 0, NULL)
FROM unknown
WHERE value ->> 'send_id' IS NULL
  -- Skip the second kind of duplicate: for each label that no unfinished mail has, insert only the first item.
  OR key IN (
    SELECT min(requested.key)
    FROM unknown requested
    WHERE requested.value ->> 'send_id' IS NOT NULL AND {mail_by_send_id} IS NULL
    -- Items that end at once, such as expired ones, are grouped separately so that they displace no sendable mail.
    GROUP BY requested.value ->> 'send_id', requested.value ->> 'relay_at' IS NULL
  )
ORDER BY key
