-- Cancels the unfinished mails whose only recipient is this person. This is a step of `forget`, which erases one
-- person's data. A mail with other recipients stays, because they still need it.
WITH mail (id) AS (
  SELECT id
  FROM outbox
  WHERE recipient_hash = :recipient_hash
    AND settled_at IS NULL
    AND NOT EXISTS (
      SELECT 1
      FROM outbox_recipients r
      WHERE r.outbox_id = outbox.id AND r.recipient_hash <> :recipient_hash
    )
) {cancel}
RETURNING id, status
