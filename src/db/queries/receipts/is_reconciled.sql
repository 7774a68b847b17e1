-- Whether that day was reckoned.
SELECT 1 FROM reconciliations WHERE day = :day
