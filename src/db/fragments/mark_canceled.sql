-- Records a cancellation (`called_off_at`) on mails that cannot be canceled now but might still be sent later. The
-- including statement lists the mails in the table `mail`.
--
-- `request_id` differs from `idempotency_key` only for a mail in a batch request.
UPDATE outbox
SET called_off_at = :now
WHERE id IN (
  SELECT o.id
  FROM mail
  CROSS JOIN outbox o ON o.id = mail.id
  WHERE
    -- The mark keeps operators from retrying a failed or purged mail.
    o.status = 'failed'
    OR o.cause = 'purged'
    -- With :also_claimed, a mail that a Worker is sending is marked too. If that Worker does not send the mail, the
    -- next claim cancels it.
    OR (
      :also_claimed
      AND coalesce(o.request_id = o.idempotency_key, 1)
      AND o.status = 'processing'
      AND o.claim_expires_at > :now
    )
)
