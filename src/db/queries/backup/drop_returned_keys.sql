-- Drops the kept keys that this transaction has put back.
DELETE FROM outbox_kept_keys WHERE key IN (SELECT key FROM outbox_kept_keys ORDER BY key LIMIT :rows_max)
