-- Marks the mails in the table `mail` that are under a live claim, and so cannot be canceled: their Worker may be
-- sending them. If it does not send one, the next claim ends that mail.
UPDATE outbox
SET called_off_at = :now
WHERE id IN (SELECT o.id FROM mail CROSS JOIN outbox o ON o.id = mail.id
  WHERE coalesce(o.request_id = o.idempotency_key, 1) AND o.status = 'processing' AND o.claim_expires_at > :now)
