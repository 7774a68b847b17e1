-- Guard: refuses a restore into an open database that holds anything.
INSERT INTO guards (broken)
SELECT 'in use' WHERE (SELECT serves_from FROM schema_migrations WHERE version = 1) <> :closed AND {holds_data}
