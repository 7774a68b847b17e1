-- Saves the position of the sweep, which walks through the file store and deletes objects that no attachment refers to.
-- The next run continues after the object named :after_key.
INSERT INTO outbox_file_sweep (id, after_key)
VALUES (1, :after_key)
ON CONFLICT (id) DO UPDATE
SET after_key = excluded.after_key
