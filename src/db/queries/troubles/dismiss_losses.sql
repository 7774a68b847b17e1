-- Notes that an operator has dismissed the losses so far under the alarm :code, or those of each subject that it lists
-- with a tally. That takes the form of an ended stall.
INSERT INTO outbox_stalls (scope, app, code, family, reason, since, found_at, mails, ended_at, ending)
SELECT
  'dismissed:' || coalesce(stop.value ->> 0, ''), coalesce(stop.value ->> 1, ''), :code, '', '', :now, :now, 0, :now,
  'dismissed'
FROM alarms
LEFT JOIN json_each(stops) stop ON stop.value ->> 6 IS NOT NULL
WHERE code = :code
ON CONFLICT (scope, app, code) DO UPDATE SET ended_at = :now
