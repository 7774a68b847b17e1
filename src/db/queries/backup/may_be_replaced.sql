-- Aborts the transaction if the database is open and holds data, which a restore or move would lose. Any insert into
-- `guards` fails.
INSERT INTO guards (broken)
SELECT 'in use' WHERE (SELECT serves_from FROM schema_migrations WHERE version = 1) <> :closed AND {holds_data}
