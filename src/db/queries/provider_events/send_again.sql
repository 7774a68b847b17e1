-- (new) -> pending: the same mail under the next idempotency key, which the provider has never seen. Its letter is
-- rendered and frozen anew, and the claim checks suppressions and windows as usual. The business keys stay with the
-- first mail, so a repeated intake finds that one.
INSERT INTO outbox (id, family, template, revision, resend, resend_of, fingerprint, fingerprint_version,
  fingerprint_secret_id, recipient_hash, idempotency_key, status, cause, publish_count, relay_at, not_before,
  not_after, letter_bytes, created_at, updated_at, priority, bulk, domain_hash, app, app_tokens)
SELECT :new_id, family, template, revision, resend + 1, id, fingerprint, fingerprint_version, fingerprint_secret_id,
  recipient_hash, substr(idempotency_key, 1, length(idempotency_key) - length(resend)) || (resend + 1), 'pending',
  'sent_again', bulk = 0, iif(bulk = 0, :relay_at, max(:now, coalesce(not_before, 0))), not_before, not_after,
  letter_bytes, :now, :now, priority, bulk, domain_hash, app, app_tokens
FROM outbox
WHERE id = :id
