-- Stores a decision about a person's application to a programme. `round` counts its decisions. This transaction has
-- already stored the mail that notifies the applicant, and `intent_keys` finds it by its hashed deduplication key,
-- :key.
UPDATE applications
SET
  decision = :decision, round = round + 1, decided_at = :now,
  outbox_id = (SELECT known.outbox_id FROM intent_keys known WHERE known.key = :key)
WHERE id = :id
