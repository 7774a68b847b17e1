-- Guard: refuses the transaction unless the schema is at least ours and still serves this program.
INSERT INTO guards (broken)
SELECT 'schema'
WHERE NOT EXISTS (SELECT 1 FROM (
  SELECT max(version) AS newest, max(serves_from) AS oldest FROM schema_migrations) AS schema
  WHERE schema.newest >= :version AND schema.oldest <= :version)
