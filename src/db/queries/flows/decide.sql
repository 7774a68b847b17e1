-- Stores the decision and links its mail.
UPDATE applications
SET decision = :decision, round = round + 1, decided_at = :now,
  outbox_id = (SELECT known.outbox_id FROM intent_keys known WHERE known.key = :key)
WHERE id = :id
