-- Cancels the mails that wait for this person alone. Others still need a mail that has further recipients.
WITH mail (id) AS (SELECT id FROM outbox WHERE recipient_hash = :recipient_hash AND settled_at IS NULL
  AND NOT EXISTS (SELECT 1 FROM outbox_recipients r
    WHERE r.outbox_id = outbox.id AND r.recipient_hash <> :recipient_hash))
{cancel}
RETURNING id, status
