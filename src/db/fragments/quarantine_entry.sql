-- The columns that describe a row of `parking`, the quarantine for unreadable input, to an operator.
hash, source, reason, origin, body_bytes,
-- This tells a removed body from one that was always empty.
body = '' AND body_bytes > 0 AS body_gone,
-- `times` counts how often the input arrived.
times, first_seen_at, last_seen_at, state, closed_at
