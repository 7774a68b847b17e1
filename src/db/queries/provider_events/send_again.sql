-- Runs when an operator decides to resend the mail :id, whose outcome is unknown. It inserts the new mail :new_id,
-- which is rendered and checked for blocked addresses and deadlines as usual. The app's deduplication keys stay with
-- the first mail, so a repeated request from the app still finds that one.
--
-- - `letter_bytes` is the size of the content and its attachments.
-- - `relay_at` is the time of a mail's next periodic check. It is set only while the mail is waiting or being sent.
INSERT INTO outbox (
  id, family, template, revision, resend, resend_of, fingerprint, fingerprint_version, fingerprint_secret_id,
  recipient_hash, idempotency_key, status, cause, publish_count, relay_at, not_before, not_after, letter_bytes,
  created_at, updated_at, priority, bulk, domain_hash, app, app_tokens
)
SELECT
  :new_id, family, template, revision, resend + 1, id, fingerprint, fingerprint_version, fingerprint_secret_id,
  recipient_hash,
  -- The idempotency key ends in the number of resends. Raising it gives a key that the provider has never seen.
  substr(idempotency_key, 1, length(idempotency_key) - length(resend)) || (resend + 1),
  'pending', 'sent_again',
  -- The next two values are `publish_count` (how often the mail was queued) and `relay_at`. The caller queues an
  -- ordinary mail at once, so its count is 1. A bulk mail starts at 0, and the periodic check queues it when it is due.
  bulk = 0,
  iif(bulk = 0, :relay_at, max(:now, coalesce(not_before, 0))),
  not_before, not_after, letter_bytes, :now, :now, priority, bulk, domain_hash, app, app_tokens
FROM outbox
WHERE id = :id
