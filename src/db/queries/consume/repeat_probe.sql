-- This claim's probe met a transient error, which says nothing about the fault behind the pause. That error becomes the
-- pause's reason, and the next probe follows soon: one step later for each such error in a row, and not before a
-- throttled mail may be tried again.
UPDATE pauses SET
  reason = probe.error, set_by = 'system', probe_token = NULL,
  (strikes, until, created_at) = (
    SELECT iif(goes_on, strikes + 1, 1),
      max(:now + min(:step_ms * iif(goes_on, strikes + 1, 1), :cap_ms), probe.not_before),
      iif(goes_on, created_at, :now)
    FROM (SELECT set_by = 'system' AND reason IN (SELECT value FROM json_each(:passing)) AS goes_on))
FROM (SELECT o.family, c.value ->> 'error' AS error,
    iif(c.value ->> 'outcome' = 'throttled', coalesce(c.value ->> 'next_attempt_at', 0), 0) AS not_before
  FROM json_each(:changes) c JOIN outbox o ON o.id = c.value ->> 'id') AS probe
WHERE pauses.probe_token = :token AND pauses.scope IN ('*', probe.family)
