-- The latest replays, the newest first.
SELECT batch, mode, count(*) AS requests, sum(fresh) AS fresh, sum(known) AS known, sum(changed) AS changed,
  min(at) AS first_at, max(at) AS last_at
FROM replays
WHERE seq > (SELECT max(seq) FROM replays) - :requests_max
GROUP BY batch, mode
ORDER BY max(seq) DESC
