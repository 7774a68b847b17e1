-- Reads, for each mail of the claim :token whose app has a daily quota, how much of the quota is used. `rule` is an
-- item of :limits, the apps' daily quotas (`per_day`). :day is the UTC day, in days since 1970.
--
-- `used` includes the mails of other claims, which may be about to be counted. Of two claims, the later always sees the
-- earlier, which makes the quota exact.
--
-- - `doubts` counts the attempts that the provider may have accepted.
-- - `> ''` matches every value, and makes SQLite search an index instead of scanning.
WITH own_mails AS MATERIALIZED (
  SELECT o.id, {limit_of_mail} AS position, {daily_used_before} AS place
  FROM outbox o
  WHERE o.claim_token = :token
),
gone AS MATERIALIZED (
  SELECT
    rule.key AS position, {used_today} AS counted,
    (
      SELECT coalesce(sum({daily_weight}), 0)
      FROM outbox o INDEXED BY outbox_claimed
      WHERE o.claim_token > '' AND o.claim_token <> :token AND o.doubts = 0 AND {limit_of_mail} = rule.key
    ) AS claimed
  FROM json_each(:limits) rule
  WHERE rule.key IN (SELECT position FROM own_mails)
)
SELECT o.id, position AS app, :day AS day, {daily_ceiling} AS ceiling, counted, counted + claimed AS used, place
FROM own_mails
JOIN gone USING (position)
CROSS JOIN outbox o ON o.id = own_mails.id
CROSS JOIN json_each(:limits) rule ON rule.key = position
