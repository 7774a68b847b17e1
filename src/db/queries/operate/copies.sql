-- Lists the mails that operators created by sending the mail :id again, the oldest first.
-- `further_recipients` counts the recipients after the first, and is NULL if the original has only one.
SELECT
  id, seq, status, recipient_hash, idempotency_key, created_at, copy_for IS '' AS is_for_nobody,
  CASE
    WHEN EXISTS (SELECT 1 FROM outbox_recipients WHERE outbox_id = :id AND position > 0 AND NOT is_erased)
      THEN (SELECT count(*) FROM outbox_recipients WHERE outbox_id = outbox.id AND position > 0)
  END AS further_recipients
FROM outbox
WHERE copy_of = :id
ORDER BY seq
