-- Runs when nobody knows whether the mail :id went out, and an operator decides to resend it. It inserts the new mail
-- :new_id, which is then sent like any other. Most columns are copied. `copy_of` points to the old mail, and `resend`
-- counts the resends, from 0 for the original.
INSERT INTO outbox (
  id, family, template, revision, resend, copy_of, fingerprint, fingerprint_version, fingerprint_secret_id,
  recipient_hash, idempotency_key, status, cause, publish_count, relay_at, not_before, not_after, letter_bytes,
  created_at, updated_at, priority, bulk, domain_hash, app, app_tokens, first_id, copy_for, hidden_from
)
SELECT
  :new_id, family, template, revision, resend + 1, id, fingerprint, fingerprint_version, fingerprint_secret_id,
  recipient_hash,
  -- A provider would not send the mail again under an idempotency key that it remembers. The key ends in the number
  -- `resend`, so replacing that ending, such as 0 by 1, gives a key that the provider has never seen.
  substr(idempotency_key, 1, length(idempotency_key) - length(resend)) || (resend + 1),
  'pending', 'sent_again',
  -- The next two values are `publish_count`, how often the mail has been queued, and `relay_at`, when the cron job is
  -- to queue it if it is still waiting.
  --
  -- - An ordinary mail gets 1, because the caller queues it at once. :relay_at is the fallback in case that fails.
  -- - A mail of a mass mailing (`bulk`) is queued only by the cron job. It gets 0, and the time at which it is due.
  bulk = 0,
  iif(bulk = 0, :relay_at, max(:now, coalesce(not_before, 0))),
  not_before, not_after, letter_bytes, :now, :now, priority, bulk, domain_hash, app, app_tokens, first_id,
  copy_for,
  -- The content stays hidden as it was.
  {hidden_from}
FROM outbox o
-- {last_resend} is an earlier resend that has ended unsent, if any. Its key must not be used again either.
WHERE id = coalesce({last_resend}, :id)
