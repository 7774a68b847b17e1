-- What the requests of one replay came to, one line for each mode.
SELECT batch, mode, count(*) AS requests, sum(fresh) AS fresh, sum(known) AS known, sum(changed) AS changed,
  min(at) AS first_at, max(at) AS last_at
FROM replays
WHERE batch = :batch
GROUP BY mode
ORDER BY mode
