-- What asks for a person now. The alarm of a pause is over with the pause's reason, before a tick has seen that.
SELECT code, figure, since, told_at, coalesce(told_at = :now, 0) AS is_new, unheard,
  (SELECT reason FROM pauses WHERE alarms.code = 'sending_paused' AND set_by = 'system' AND strikes > 0
    ORDER BY created_at LIMIT 1) AS reason
FROM alarms
WHERE code <> 'sending_paused'
  OR EXISTS (SELECT 1 FROM pauses WHERE set_by = 'system' AND strikes > 0 AND created_at <= alarms.seen_at)
ORDER BY since, code LIMIT 100
