-- Expression on the row of `relay_health`: the {missed_ticks}, and those before them, back to the last fifteen ticks
-- that have all come.
({missed_ticks} + iif(missed_at > last_tick_at - 15 * :tick_ms, missed_ticks, 0))
