-- The claim's mails that have a limit, and how much of it is gone. Other claims may be about to count the mails that
-- they hold, so those are gone too. Of two claims, the later one always sees the earlier: that makes the limit exact.
WITH own_mails AS MATERIALIZED (
  SELECT o.id, {limit_of_mail} AS position, {daily_place} AS place FROM outbox o WHERE o.claim_token = :token),
gone AS MATERIALIZED (
  SELECT rule.key AS position, {used_today} AS counted, (
    SELECT coalesce(sum({daily_weight}), 0) FROM outbox o INDEXED BY outbox_claimed
    WHERE o.claim_token > '' AND o.claim_token <> :token AND o.doubts = 0 AND {limit_of_mail} = rule.key) AS claimed
  FROM json_each(:limits) rule WHERE rule.key IN (SELECT position FROM own_mails))
SELECT o.id, position AS app, :day AS day, {daily_ceiling} AS ceiling, counted, counted + claimed AS used, place
FROM own_mails JOIN gone USING (position) CROSS JOIN outbox o ON o.id = own_mails.id
  CROSS JOIN json_each(:limits) rule ON rule.key = position
