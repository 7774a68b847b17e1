-- The raised alarms. A pause's alarm is left out as soon as the pause's reason is gone, even before the next tick.
SELECT code, figure, since, told_at, coalesce(told_at = :now, 0) AS is_new, unheard,
  (SELECT reason FROM pauses WHERE alarms.code = 'sending_paused' AND set_by = 'system' AND strikes > 0
    ORDER BY created_at LIMIT 1) AS reason
FROM alarms
WHERE code <> 'sending_paused'
  OR EXISTS (SELECT 1 FROM pauses WHERE set_by = 'system' AND strikes > 0 AND created_at <= alarms.seen_at)
ORDER BY since, code LIMIT 100
