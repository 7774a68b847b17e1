-- Reads the samples from :since on. A sample is one point of the dashboard's chart, and covers ten minutes. `late_ms`
-- is the longest that a due mail had waited.
SELECT at, seen_at, late_ms, sent FROM samples WHERE at >= :since ORDER BY at
