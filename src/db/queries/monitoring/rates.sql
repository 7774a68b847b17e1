-- The rates of these days, and what no tick has added to them yet. So a day and a family may have two rows.
SELECT day, family, sent, delivered, bounced, complained, timed, waited_ms,
  json_array(in_250ms, in_500ms, in_1s, in_2s, in_5s, in_15s, in_1m, in_5m, in_1h, in_1d) AS within
FROM (SELECT * FROM outbox_rates WHERE day BETWEEN :first_day AND :last_day
  UNION ALL SELECT * FROM ({uncounted_rates}) AS uncounted WHERE day BETWEEN :first_day AND :last_day) AS both_parts
