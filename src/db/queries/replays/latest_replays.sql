-- Lists the totals of recent replays, the newest first, from the last :requests_max rows of `replays`. In a replay, an
-- app submits a backlog of mails in several requests under one name (`batch`). Its `mode` is 'send', or 'backfill' if
-- another system has already sent them.
--
-- `replays` has a row for each request. `fresh` counts new mails, `known` duplicates, and `changed` those that reuse a
-- deduplication key with different content.
SELECT
  batch, mode,
  count(*) AS requests,
  sum(fresh) AS fresh,
  sum(known) AS known,
  sum(changed) AS changed,
  min(at) AS first_at,
  max(at) AS last_at
FROM replays
WHERE seq > (SELECT max(seq) FROM replays) - :requests_max
GROUP BY batch, mode
ORDER BY max(seq) DESC
