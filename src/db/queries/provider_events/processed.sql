-- Marks the provider events whose effects this transaction has written. It runs after those effects.
--
-- - `receipts` holds the provider events.
-- - A linked event without `processed_at` is one that this transaction is processing.
UPDATE receipts
SET processed_at = :now
WHERE outbox_id IS NOT NULL AND processed_at IS NULL
