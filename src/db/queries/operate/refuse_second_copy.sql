-- Aborts the transaction unless the mail :id is still owed to its recipient :recipient_hash, or without one to all. Any
-- row inserted into `guards` violates a constraint.
INSERT INTO guards (broken)
SELECT 'copied' FROM outbox_people o WHERE id = :id AND {why_not_owed} IS NOT NULL
  AND recipient_hash = coalesce(:recipient_hash, recipient_hash) AND NOT is_erased
