-- Refuses the verdict `not_sent` if a response or a provider event proves that the mail was accepted. A verdict is an
-- operator's decision about a mail whose outcome is `unknown`.
--
-- - Any row inserted into `guards` violates a constraint, which aborts the transaction.
-- - `receipts` holds the provider events: reports about a mail, such as a delivery or a bounce.
INSERT INTO guards (broken)
SELECT 'proof'
WHERE EXISTS (SELECT 1 FROM attempts WHERE outbox_id = :id AND outcome = 'accepted')
  OR EXISTS (SELECT 1 FROM receipts WHERE outbox_id = :id AND message_id IS NOT NULL)
