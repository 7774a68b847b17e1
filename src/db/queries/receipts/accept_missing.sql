-- A person knows what became of the rows that were missing.
UPDATE reconciliations
SET accepted = recorded - counted
WHERE day = :day AND recorded - counted > coalesce(accepted, 0)
RETURNING accepted
