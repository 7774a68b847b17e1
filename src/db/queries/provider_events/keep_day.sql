-- Stores a day's reconciliation, unless that day or a later one has one.
INSERT INTO reconciliations (day, at, recorded, counted, sent, heard, strays, owed)
SELECT :day, :at, :recorded, :counted, :sent, :heard, :strays, :owed
WHERE NOT EXISTS (SELECT 1 FROM reconciliations WHERE day >= :day)
