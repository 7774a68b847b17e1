-- Returns the totals of one replay, with a row for each mode. In a replay, an app submits a backlog of mails in several
-- requests under one name (`batch`). Its `mode` is 'send', or 'backfill' if another system has already sent them.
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
WHERE batch = :batch
GROUP BY mode
ORDER BY mode
