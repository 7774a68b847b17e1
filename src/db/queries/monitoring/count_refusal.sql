-- Counts a large request that was refused before its body was read, under the code of the refusal.
--
-- `tallies` holds the counters for the metrics.
INSERT INTO tallies (name, family, value, request)
VALUES (:code, '', 1, '')
ON CONFLICT (name, family) DO UPDATE
SET value = value + 1
