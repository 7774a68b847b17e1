-- The reconciliations of the newest days.
SELECT day, at, recorded, counted, sent, heard, strays, owed FROM reconciliations ORDER BY day DESC LIMIT :rows_max
