-- Rules out the mail's ambiguous attempts. The triggers then set their count (`doubts`) to 0.
UPDATE attempts
SET ruled_out_at = :now
WHERE outbox_id = :id AND ruled_out_at IS NULL
  AND (outcome IS NULL OR outcome IN ('ambiguous', 'in_progress', 'payload_conflict'))
