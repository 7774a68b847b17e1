-- The alarms about the system's pauses, each with its number of pauses.
SELECT iif(scope LIKE 'provider:%', 'provider_down', 'sending_paused'), count(*) FROM pauses
  WHERE set_by = 'system' AND strikes > 0
    AND iif(scope LIKE 'provider:%', created_at <= :down_since,
    until > :late_since AND (created_at <= :late_since OR reason NOT IN (SELECT value FROM json_each(:passing))))
  GROUP BY 1
