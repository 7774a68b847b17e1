-- Returns a row if the database refuses new mail because it is being restored, or moved to another database.
--
-- `serves_from` is the lowest schema version that a Worker needs in order to write. Closing the database sets it, in
-- the first migration's row, to :closed, which is higher than any real version.
SELECT 1 FROM schema_migrations WHERE version = 1 AND serves_from = :closed
