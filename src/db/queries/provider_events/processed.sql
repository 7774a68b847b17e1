-- Marks the provider events whose effects this transaction has written. It runs after those effects.
--
-- - `receipts` holds the provider events: reports about a mail, such as a delivery or a bounce.
-- - An event with a mail (`outbox_id`) but no `processed_at` is new: this transaction is processing it.
UPDATE receipts
SET processed_at = :now
WHERE outbox_id IS NOT NULL AND processed_at IS NULL
