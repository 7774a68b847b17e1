-- Closes the database, or opens it. The schema guard of every release refuses to write into a closed one.
UPDATE schema_migrations SET serves_from = :serves_from WHERE version = 1
