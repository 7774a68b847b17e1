-- Cancels the unfinished mails whose only recipient is this person. This is a step of `sealpost forget`, which erases
-- one person's data. A mail with other recipients stays, because they still need it.
WITH mail (id) AS (
  SELECT id
  FROM outbox
  WHERE recipient_hash = :recipient_hash
    AND settled_at IS NULL
    AND NOT EXISTS (
      SELECT 1
      FROM outbox_recipients r
      WHERE r.outbox_id = outbox.id AND r.recipient_hash <> :recipient_hash AND NOT r.is_erased
    )
-- {cancel} is the UPDATE that cancels the unsent mails in `mail`. One that the provider may have accepted becomes
-- `unknown` instead. It skips a mail that is being sent, or whose batch may have been accepted.
) {cancel}
RETURNING id, status
