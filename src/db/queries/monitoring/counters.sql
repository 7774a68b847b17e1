-- Reads the all-time counters of each family, such as duplicates and expired mails.
--
-- `tallies` holds the counters for the metrics.
SELECT name, family, value FROM tallies ORDER BY name, family LIMIT :rows_max
