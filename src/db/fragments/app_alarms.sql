-- The alarms about per_day. They count apps and not mails, so a flood does not report them again and again.
SELECT 'app_limit_near', (SELECT count(*) FROM {near_limits}) WHERE :limits <> '[]'
  UNION ALL SELECT 'app_limit', (SELECT count(DISTINCT app) FROM {held_owners})
  WHERE EXISTS (SELECT 1 FROM outbox_over_limit WHERE owner > '')
