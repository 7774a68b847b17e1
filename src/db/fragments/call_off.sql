-- Marks the mails in the table `mail` that cannot be canceled, and might still go out. Nobody can then bring back one
-- that was purged or has failed. With :also_claimed, the next claim ends one that its present Worker does not send.
UPDATE outbox
SET called_off_at = :now
WHERE id IN (SELECT o.id FROM mail CROSS JOIN outbox o ON o.id = mail.id
  WHERE o.status = 'failed' OR o.cause = 'purged' OR (:also_claimed
    AND coalesce(o.request_id = o.idempotency_key, 1) AND o.status = 'processing' AND o.claim_expires_at > :now))
