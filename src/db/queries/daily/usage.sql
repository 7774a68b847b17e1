-- Reads the figures from which a Worker decides whether its mails fit their apps' daily quotas. There is a row for each
-- mail that it has claimed (locked for sending) with :token, and whose app has a quota.
--
-- Example: 70 recipients have been charged to an app today (`counted`), and other Workers are about to send to 10 more
-- (`claimed_by_others`). `used` is then 80. Of two Workers, the later always sees the earlier one's mails, so together
-- they cannot exceed the quota.
--
-- `quota` is an app's item in the JSON list :limits, and `quota_index` is its index there. :day is today (UTC), in days
-- since 1970.
WITH claimed_mails AS MATERIALIZED (
  -- {quota_of_mail} is the index in :limits of the quota that applies to `o`, or NULL if none does.
  -- {daily_used_before} is the app's usage before `o` was charged today, or NULL if it has not been charged.
  SELECT o.id, {quota_of_mail} AS quota_index, {daily_used_before} AS used_before_charge
  FROM outbox o
  WHERE o.claim_token = :token
),
app_usage AS MATERIALIZED (
  -- For each app: the quota already charged (`counted`), and what other Workers may add (`claimed_by_others`).
  SELECT
    -- {used_today} is how much of its `quota` the app has used today.
    quota.key AS quota_index, {used_today} AS counted,
    (
      -- {daily_weight} is the mail's number of recipients, or 0 if it has already been charged today.
      SELECT coalesce(sum({daily_weight}), 0)
      FROM outbox o INDEXED BY outbox_claimed
      -- Other Workers' mails; `> ''` finds all claims through the index. A mail with an attempt that may have been
      -- accepted (`doubts`) has been charged before.
      WHERE o.claim_token > '' AND o.claim_token <> :token AND o.doubts = 0 AND {quota_of_mail} = quota.key
    ) AS claimed_by_others
  FROM json_each(:limits) quota
  WHERE quota.key IN (SELECT quota_index FROM claimed_mails)
)
-- {daily_ceiling} is the usage at which `o` has to wait: the quota minus a reserve for more urgent mail.
SELECT
  o.id, quota_index, :day AS day, {daily_ceiling} AS ceiling, counted,
  counted + claimed_by_others AS used, used_before_charge
FROM claimed_mails
JOIN app_usage USING (quota_index)
CROSS JOIN outbox o ON o.id = claimed_mails.id
CROSS JOIN json_each(:limits) quota ON quota.key = quota_index
