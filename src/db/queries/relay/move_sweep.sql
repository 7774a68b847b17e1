-- Stores the key after which the next sweep continues. The sweep walks through the file store and deletes objects that
-- no attachment refers to.
INSERT INTO outbox_file_sweep (id, after_key)
VALUES (1, :after_key)
ON CONFLICT (id) DO UPDATE
SET after_key = excluded.after_key
