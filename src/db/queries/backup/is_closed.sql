-- Returns a row if the database is closed to new mail for a restore or move, which the value :closed marks.
SELECT 1 FROM schema_migrations WHERE version = 1 AND serves_from = :closed
