-- Returns the totals of one replay, with a row for each mode ('send' or 'backfill'). A replay submits a backlog of
-- intents (requests for a mail) under one name, its `batch`. `fresh` counts new intents, `known` duplicates, and
-- `changed` those that reuse a key with different content.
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
