-- Reads the key after which the sweep continues. The sweep walks through the file store and deletes objects that no
-- attachment refers to.
SELECT after_key FROM outbox_file_sweep WHERE id = 1
