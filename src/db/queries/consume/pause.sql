-- Pauses :scopes (families, providers, or '*' for all mail) after a provider fault, or renews their pauses. A probe is
-- a single call that tests whether a pause can end.
--
-- `strikes` counts consecutive failures, and is 0 after an operator's lift. :waits has the pause's length in ms for
-- each count. :mail is the mail that hit the fault. From :mail_probes_at on, a mail probes instead of a health check.
-- :is_full is false for a partial pause, which holds only bulk mail and retries.
--
-- `WHERE true` lets SQLite parse ON CONFLICT after a SELECT.
INSERT INTO pauses (scope, reason, until, strikes, created_at, outbox_id, mail_probes_at, mail_failed_at)
SELECT value, :reason, :now + (:waits ->> 0), 1, :now, :mail, :mail_probes_at, :now
FROM json_each(:scopes)
WHERE true
ON CONFLICT (scope) DO UPDATE
SET
  reason = :reason, set_by = 'system', probe_token = NULL,
  mail_failed_at = iif(:mail IS NULL, mail_failed_at, :now),
  outbox_id = coalesce(:mail, outbox_id),
  mail_probes_at = :mail_probes_at,
  (strikes, until, created_at) = (
    SELECT
      iif(goes_on, strikes + 1, 1),
      :now + coalesce(:waits ->> iif(goes_on, strikes, 0), :waits ->> '$[#-1]'),
      iif(goes_on, created_at, :now)
    -- Strikes and age continue only for a system pause of the same kind: both full or both partial, and both transient
    -- (a reason in :passing) or both lasting.
    FROM (
      SELECT set_by = 'system'
        AND {is_partial_pause} <> :is_full
        AND (reason IN (SELECT value FROM json_each(:passing))) = (
          :reason IN (SELECT value FROM json_each(:passing))
        ) AS goes_on
    )
  )
WHERE
  -- A failed probe always renews the pause.
  probe_token = :token
  -- Otherwise the pause must have expired, so that simultaneous failures are one strike. After a lift only the probe
  -- counts, because other calls began before the lift. A full pause always replaces a partial one, but not the reverse.
  OR iif({is_partial_pause}, :is_full OR until <= :now, :is_full AND until <= :now AND strikes > 0)
