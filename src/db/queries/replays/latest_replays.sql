-- Lists the totals of recent replays, the newest first, from the last :requests_max rows of `replays`. In a replay, an
-- app submits a backlog of mails in several requests under one name (`batch`). Its `mode` is 'send', or 'backfill' if
-- another system has already sent them.
--
-- `replays` has a row for each request.
--
-- {replay_sums} is the name, the mode, the counts of requests and mails, and the first and last time.
SELECT {replay_sums}
FROM replays
WHERE seq > (SELECT max(seq) FROM replays) - :requests_max
GROUP BY batch, mode
ORDER BY max(seq) DESC
