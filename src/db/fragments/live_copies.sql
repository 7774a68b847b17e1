-- Query: the copies that operators made of the mail `o`, including copies of copies, that were sent or still may be. It
-- has a row for each recipient, and is used to avoid sending anybody the mail twice.
WITH RECURSIVE later (id, status, recipient_hash) AS (
  SELECT id, status, recipient_hash
  FROM outbox
  WHERE copy_of = o.id
  UNION ALL
  SELECT c.id, c.status, c.recipient_hash
  FROM later
  JOIN outbox c ON c.copy_of = later.id
)
SELECT later.id, coalesce(named.recipient_hash, later.recipient_hash) AS recipient_hash
FROM later
-- Only a mail with several recipients has rows in `outbox_recipients`.
LEFT JOIN outbox_recipients named ON named.outbox_id = later.id
WHERE later.status NOT IN ('failed', 'suppressed', 'expired', 'canceled', 'shadowed')
