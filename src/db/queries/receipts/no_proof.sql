-- An answer with a message id, or an event of the mail, is proof that it went out: nobody's word stands
-- against it.
INSERT INTO guards (broken)
SELECT 'proof'
WHERE EXISTS (SELECT 1 FROM attempts WHERE outbox_id = :id AND outcome = 'accepted')
  OR EXISTS (SELECT 1 FROM receipts WHERE outbox_id = :id)
