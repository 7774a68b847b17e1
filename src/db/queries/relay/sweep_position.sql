-- The key in the file store after which the sweep goes on.
SELECT after_key FROM outbox_file_sweep WHERE id = 1
