-- Counts a large request that was refused before its body was read, under the code of the refusal.
--
-- - A family is a kind of mail, such as a password reset.
-- - `tallies` holds the counters for the metrics.
INSERT INTO tallies (name, family, value, request)
-- The body was not read, so the kind of mail (`family`) and the request are left empty.
VALUES (:code, '', 1, '')
ON CONFLICT (name, family) DO UPDATE
SET value = value + 1
