-- The columns that sum up a replay, in which an app submits a backlog of mails in several requests under one name
-- (`batch`). Its `mode` is 'send', or 'backfill' if another system has already sent them.
--
-- `replays` has a row for each request. `fresh` counts new mails, `known` duplicates, and `changed` those that reuse a
-- deduplication key with different content.
batch, mode,
count(*) AS requests,
sum(fresh) AS fresh,
sum(known) AS known,
sum(changed) AS changed,
min(at) AS first_at,
max(at) AS last_at
