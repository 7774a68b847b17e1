-- Drops the kept changes with these :keys, which this transaction has applied.
DELETE FROM outbox_kept_changes WHERE key IN (SELECT value FROM json_each(:keys))
