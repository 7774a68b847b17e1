-- Guard at the start of a transaction: refuses it unless the database fits this Worker. The schema must be at least
-- :version, and no migration may have dropped support for that version (`serves_from`).
--
-- Any row inserted into `guards` violates a constraint, which aborts the transaction. The inserted word is only a
-- label.
INSERT INTO guards (broken)
SELECT 'schema'
WHERE NOT EXISTS (
  SELECT 1
  FROM (SELECT max(version) AS newest, max(serves_from) AS oldest FROM schema_migrations) AS schema
  WHERE schema.newest >= :version AND schema.oldest <= :version
)
