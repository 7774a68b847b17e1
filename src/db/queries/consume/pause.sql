-- Pauses these scopes. An existing pause is renewed if this claim made its probe, or if it has expired
-- without being lifted. A pause that another Worker wrote at the same moment is not a second strike. After a lift only
-- the probe counts, because other calls began before the lift. Strikes and age start again when a transient fault
-- follows a lasting one or an operator's pause, or the reverse. :waits has the length of the pause for each number of
-- strikes. A pause that :is_full always replaces a partial one, and is never replaced by one without a probe.
INSERT INTO pauses (scope, reason, until, strikes, created_at, outbox_id, mail_probes_at, mail_failed_at)
SELECT value, :reason, :now + (:waits ->> 0), 1, :now, :mail, :mail_probes_at, :now FROM json_each(:scopes) WHERE true
ON CONFLICT (scope) DO UPDATE SET
  reason = :reason, set_by = 'system', probe_token = NULL, mail_failed_at = iif(:mail IS NULL, mail_failed_at, :now),
  outbox_id = coalesce(:mail, outbox_id), mail_probes_at = :mail_probes_at,
  (strikes, until, created_at) = (
    SELECT iif(goes_on, strikes + 1, 1),
      :now + coalesce(:waits ->> iif(goes_on, strikes, 0), :waits ->> '$[#-1]'),
      iif(goes_on, created_at, :now)
    FROM (SELECT set_by = 'system' AND {is_partial} <> :is_full AND (reason IN (SELECT value FROM json_each(:passing)))
      = (:reason IN (SELECT value FROM json_each(:passing))) AS goes_on))
WHERE probe_token = :token OR iif({is_partial}, :is_full OR until <= :now, :is_full AND until <= :now AND strikes > 0)
