-- Expression on the row of `relay_health`: how many ticks have not reached the database between the last one that did
-- and :now. Ticks come every :tick_ms.
max(0, (:now - last_tick_at + :tick_ms / 2) / :tick_ms - 1)
