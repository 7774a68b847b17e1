-- Puts a cancellation mark (`called_off_at`) on mails whose state cannot change to `canceled` now, but which might
-- still be sent later. The including statement lists the mails in the table `mail`.
UPDATE outbox
SET called_off_at = :now
WHERE id IN (
  SELECT o.id
  FROM mail
  CROSS JOIN outbox o ON o.id = mail.id
  WHERE
    -- Operators can retry or copy a mail that has ended or is unknown, and one that has gone out may yet bounce. The
    -- mark tells them that it is not wanted.
    o.status IN ('failed', 'suppressed', 'expired', 'sent', 'unknown')
    OR o.cause = 'purged'
    -- An app may replace or correct a mail while a Worker has claimed it. :also_claimed marks such a mail too. If that
    -- Worker does not send it, the next Worker to pick it up cancels it.
    OR (
      :also_claimed
      -- The mail has no provider request yet (NULL), or one of its own, whose id is the mail's key. A request shared
      -- with other mails may have to be repeated unchanged, so no mail can be taken out of it.
      AND coalesce(o.request_id = o.idempotency_key, 1)
      AND o.status = 'processing'
      AND o.claim_expires_at > :now
    )
)
