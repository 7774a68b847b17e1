-- Forgets old changes of keys, like the keys of mails of that age.
DELETE FROM outbox_key_changes
WHERE key IN (SELECT key FROM outbox_key_changes WHERE committed_at <= :ended_until LIMIT :rows_max)
