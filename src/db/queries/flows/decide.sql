-- Stores a decision about an application, and links the mail that this transaction has recorded for it under :key.
-- `round` counts the decisions.
UPDATE applications
SET
  decision = :decision, round = round + 1, decided_at = :now,
  outbox_id = (SELECT known.outbox_id FROM intent_keys known WHERE known.key = :key)
WHERE id = :id
