-- Puts back the next kept mails that the backup lacks. They have no content and no history, like pruned ones.
INSERT INTO outbox (
  {kept_identity}, {kept_outcome}, status, cause, provider, provider_scope, copy_of,
  idempotency_key, pruned_at, letter_gone, published_at
)
SELECT
  {kept_identity}, {kept_outcome}, status, cause, provider, provider_scope, copy_of,
  -- It is never sent again, and the backup of another database may have a mail with its former key. Like any key, it
  -- ends in a number, which send_again.sql replaces.
  id || '-' || resend,
  iif(settled_at IS NULL, NULL, :now), settled_at IS NULL,
  -- Any value keeps the trigger from telling the app about the mail once more.
  0
FROM {next_kept_mails} o
-- A conflict would use up a sequence number, which the daily check would report as a missing mail.
WHERE NOT EXISTS (SELECT 1 FROM outbox WHERE id = o.id)
  AND NOT {has_merely_ended_unsent}
  AND NOT EXISTS (
    SELECT 1 FROM outbox
    WHERE provider = o.provider AND provider_scope = o.provider_scope
      AND provider_message_id = o.provider_message_id
  )
ORDER BY created_at, id
ON CONFLICT DO NOTHING
