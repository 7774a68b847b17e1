-- The samples since a time, in order.
SELECT at, seen_at, late_ms, sent FROM samples WHERE at >= :since ORDER BY at
