-- Keeps the key in the file store after which the next sweep goes on.
INSERT INTO outbox_file_sweep (id, after_key) VALUES (1, :after_key)
ON CONFLICT (id) DO UPDATE SET after_key = excluded.after_key
