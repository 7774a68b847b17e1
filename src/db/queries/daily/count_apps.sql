-- Adds the mails whose attempts were opened to their apps' counts, unless they are counted already.
INSERT INTO outbox_daily_counts (kind, day, name, used)
WITH totals AS MATERIALIZED (
  SELECT rule.value -> 'names' AS names, {used_today} + sum(m.value ->> 'recipients') AS used
  FROM json_each(:mails) m CROSS JOIN attempts a ON a.id = m.value ->> 'attempt'
    CROSS JOIN outbox o ON o.id = a.outbox_id CROSS JOIN json_each(:limits) rule ON rule.key = m.value ->> 'app'
  WHERE {daily_place} IS NULL
  GROUP BY rule.key)
SELECT 'app', :day, one.value, used FROM totals, json_each(names) one WHERE true
ON CONFLICT DO UPDATE SET used = excluded.used
