-- Returns the lowest `seq` that a search page covers when it scans :window sequence numbers below the cursor :before.
-- That is the next cursor. It skips a gap of deleted mails just below the window.
SELECT coalesce(max(seq), 0) + 1 AS seq
FROM outbox
WHERE seq < min(:before, (SELECT max(seq) + 1 FROM outbox)) - :window
