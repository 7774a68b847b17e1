-- Deletes the oldest counts of replays, once their mails may be gone.
DELETE FROM replays
WHERE seq IN (SELECT seq FROM replays WHERE seq > 0 ORDER BY seq LIMIT :rows_max) AND at <= :ended_until
