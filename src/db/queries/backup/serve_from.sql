-- Closes or opens the database. Every Worker refuses to write if its schema version is below `serves_from`, so a very
-- high value closes the database to all of them, and 1 opens it.
UPDATE schema_migrations SET serves_from = :serves_from WHERE version = 1
