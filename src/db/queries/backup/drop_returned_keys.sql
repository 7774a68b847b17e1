-- Drops the kept keys that this transaction has put back.
DELETE FROM outbox_kept_keys WHERE key IN (SELECT key FROM {next_kept_keys})
