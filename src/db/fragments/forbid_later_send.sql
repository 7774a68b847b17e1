-- Notes a cancellation (in `called_off_at`) on mails whose state cannot change to `canceled` now, but which might still
-- be sent later. The including statement lists the mails in the table `mail`.
UPDATE outbox
SET called_off_at = :now
WHERE id IN (
  SELECT o.id
  FROM mail
  CROSS JOIN outbox o ON o.id = mail.id
  WHERE
    -- Operators can retry a mail that failed, or that they canceled in bulk ('purged'). The mark prevents that.
    o.status = 'failed'
    OR o.cause = 'purged'
    -- With :also_claimed, a mail that a Worker has locked for sending is marked too. If that Worker does not send it,
    -- the next Worker to pick it up cancels it.
    OR (
      :also_claimed
      -- This excludes a mail that shares a batch request with others: only then does `request_id` differ.
      AND coalesce(o.request_id = o.idempotency_key, 1)
      AND o.status = 'processing'
      AND o.claim_expires_at > :now
    )
)
