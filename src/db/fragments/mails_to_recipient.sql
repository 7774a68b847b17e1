-- Subquery: the ids of the mails that have :recipient_hash among their recipients. The first recipient (position 0) is
-- found in `outbox` itself.
(
  SELECT id
  FROM outbox
  WHERE recipient_hash = :recipient_hash
  UNION ALL
  SELECT outbox_id
  FROM outbox_recipients
  WHERE recipient_hash = :recipient_hash AND position > 0
)
