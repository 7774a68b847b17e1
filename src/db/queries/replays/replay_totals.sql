-- Returns the totals of one replay, with a row for each mode. In a replay, an app submits a backlog of mails in several
-- requests under one name (`batch`). Its `mode` is 'send', or 'backfill' if another system has already sent them.
--
-- `replays` has a row for each request.
--
-- {replay_sums} is the name, the mode, the counts of requests and mails, and the first and last time.
SELECT {replay_sums}
FROM replays
WHERE batch = :batch
GROUP BY mode
ORDER BY mode
