-- Marks the receipts whose effects this transaction has written.
UPDATE receipts SET processed_at = :now WHERE outbox_id IS NOT NULL AND processed_at IS NULL
