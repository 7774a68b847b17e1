-- Guard: refuses the verdict not_sent if an answer with a message id, or an event, proves that the mail went out.
INSERT INTO guards (broken)
SELECT 'proof'
WHERE EXISTS (SELECT 1 FROM attempts WHERE outbox_id = :id AND outcome = 'accepted')
  OR EXISTS (SELECT 1 FROM receipts WHERE outbox_id = :id AND message_id IS NOT NULL)
