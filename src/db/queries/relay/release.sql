-- Runs every minute, and resumes the mails that were waiting for a change of the settings. It searches by family and by
-- provider account, so mails that still have to wait cost nothing.
WITH RECURSIVE held_families (name) AS (
  SELECT min(family) FROM outbox INDEXED BY outbox_held WHERE status = 'retry' AND cause = 'held' AND family > ''
  UNION ALL
  SELECT (
    SELECT min(family) FROM outbox INDEXED BY outbox_held WHERE status = 'retry' AND cause = 'held' AND family > name
  )
  FROM held_families
  WHERE name IS NOT NULL
)
UPDATE outbox
-- {make_due} makes a mail due now, so that the next periodic check queues it.
SET cause = 'released', {make_due}
WHERE seq IN (
  SELECT seq
  FROM (
    -- Mails whose family is switched on again. :is_held_by_family maps each family to 1 (sending is off) or 0.
    SELECT o.seq
    FROM held_families
    LEFT JOIN json_each(:is_held_by_family) h ON h.key = name
    CROSS JOIN outbox o INDEXED BY outbox_held ON o.status = 'retry' AND o.cause = 'held' AND o.family = name
    WHERE name IS NOT NULL
      AND h.value IS NOT 1
      -- If the family has been removed, only a mail with a frozen request that is not in doubt stays on hold.
      AND (h.value = 0 OR o.request_sha256 IS NULL OR {ambiguous_attempts} > 0)
    LIMIT :rows_max
  )
  UNION ALL
  SELECT seq
  FROM (
    -- Mails that have waited since the provider account (`provider_scope`) was changed. The former account may have
    -- accepted them, so another could send them twice. They resume when the former one is configured again.
    SELECT o.seq
    FROM json_each(:providers) p
    CROSS JOIN outbox o INDEXED BY outbox_other_account
      ON o.status = 'retry'
        AND o.cause = 'provider_scope_changed'
        AND o.provider = p.value
        AND o.provider_scope = :provider_scope
    LIMIT :rows_max
  )
)
RETURNING id
