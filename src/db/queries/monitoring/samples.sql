-- Reads the samples from :since on. A sample is one point of the dashboard's chart, and covers ten minutes. `late_ms`
-- is the longest that a due mail had waited.
--
-- `at` is the start of those ten minutes, and `seen_at` the last measurement within them.
SELECT at, seen_at, late_ms, sent FROM samples WHERE at >= :since ORDER BY at
