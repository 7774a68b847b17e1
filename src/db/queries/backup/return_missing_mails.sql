-- Puts back the next kept mails that the backup lacks. They have no content and no history, like pruned ones.
INSERT INTO outbox (
  {kept_identity}, {kept_outcome}, status, cause, provider, provider_scope, copy_of,
  idempotency_key, pruned_at, letter_gone, published_at
)
SELECT
  {kept_identity}, {kept_outcome}, status, cause, provider, provider_scope, copy_of,
  -- It is never sent again, and the backup of another database may have a mail with its former key.
  id,
  iif(settled_at IS NULL, NULL, :now), settled_at IS NULL,
  -- Any value keeps the trigger from telling the app about the mail once more.
  0
FROM {next_kept_mails} kept
-- A conflict would use up a sequence number, which the daily check would report as a missing mail.
WHERE NOT EXISTS (SELECT 1 FROM outbox WHERE id = kept.id)
  -- Without its content, no retry or undo can send a mail that has ended unsent. So its app must be able to submit it
  -- again, unless it was called off or has a copy.
  AND NOT (
    (status IN ('failed', 'expired', 'suppressed') OR cause = 'purged') AND called_off_at IS NULL AND first_id IS NULL
  )
  AND NOT EXISTS (
    SELECT 1 FROM outbox
    WHERE provider = kept.provider AND provider_scope = kept.provider_scope
      AND provider_message_id = kept.provider_message_id
  )
ORDER BY created_at, id
ON CONFLICT DO NOTHING
