-- Query: the copies that operators made of the mail `o`, including copies of copies, that were sent or still may be. It
-- has a row for each recipient, and is used to avoid sending anybody the mail twice.
WITH RECURSIVE copies (id, status, recipient_hash) AS (
  SELECT id, status, recipient_hash
  FROM outbox
  WHERE copy_of = o.id
  UNION ALL
  SELECT c.id, c.status, c.recipient_hash
  FROM copies
  JOIN outbox c ON c.copy_of = copies.id
)
SELECT copies.id, coalesce(copy_recipient.recipient_hash, copies.recipient_hash) AS recipient_hash
FROM copies
-- Only a mail with several recipients has rows in `outbox_recipients`.
LEFT JOIN outbox_recipients copy_recipient ON copy_recipient.outbox_id = copies.id
WHERE copies.status NOT IN ('failed', 'suppressed', 'expired', 'canceled', 'shadowed')
