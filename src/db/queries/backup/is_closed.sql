-- Returns a row if the database is closed.
SELECT 1 FROM schema_migrations WHERE version = 1 AND serves_from = :closed
