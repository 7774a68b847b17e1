-- Reads the delivery statistics from :first_day to :last_day, in days since 1970; the day -1 holds the all-time totals.
-- Events that the relay has not counted yet come as extra rows, so a day and family may appear twice. `within` is a
-- histogram of the time until a provider accepted a mail.
--
-- `timed` counts the mails for which that time is known, and `waited_ms` is its sum.
SELECT
  day, family, sent, sent + further AS recipients, delivered, bounced, complained, timed, waited_ms,
  json_array(in_250ms, in_500ms, in_1s, in_2s, in_5s, in_15s, in_1m, in_5m, in_1h, in_1d) AS within
FROM (
  SELECT *
  FROM outbox_rates
  WHERE day BETWEEN :first_day AND :last_day
  UNION ALL
  SELECT *
  -- {uncounted_rates} sums the next uncounted events by day and kind of mail, in the columns of `outbox_rates`.
  FROM ({uncounted_rates}) AS uncounted
  WHERE day BETWEEN :first_day AND :last_day
) AS both_parts
