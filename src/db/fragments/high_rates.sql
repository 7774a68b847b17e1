-- The alarms about rates, each with its number of mails. :rate_rules has a rule for each alarm and period.
SELECT code, max(mails) FROM (SELECT rule.value ->> 'code' AS code, rule.value AS rule, sum(r.sent) AS sent,
    sum(iif(rule.value ->> 'code' = 'bounces_high', r.bounced, r.complained)) AS mails
  FROM json_each(:rate_rules) rule CROSS JOIN outbox_rates r ON r.day >= (rule.value ->> 'since') / 86400000
  GROUP BY rule.key) AS period
  WHERE sent >= rule ->> 'sent_min' AND mails >= rule ->> 'mails_min' AND mails * 10000 >= sent * (rule ->> 'per_10000')
  GROUP BY code
