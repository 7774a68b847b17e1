-- Returns a row if that day has been reconciled.
SELECT 1 FROM reconciliations WHERE day = :day
