-- retry -> retry, due now, for mails whose family is live again or whose account is configured again. The statement
-- goes by families and accounts, so mails that still have to wait cost nothing.
UPDATE outbox
SET cause = 'released', next_attempt_at = :now, relay_at = min(relay_at, :now), updated_at = :now
WHERE seq IN (SELECT seq
  FROM (SELECT o.seq
    FROM json_each(:held_families) h
      CROSS JOIN outbox o INDEXED BY outbox_held ON o.status = 'retry' AND o.cause = 'held' AND o.family = h.key
    WHERE h.value = 0 LIMIT :rows_max)
  UNION ALL SELECT seq
  FROM (SELECT o.seq FROM json_each(:providers) p
      CROSS JOIN outbox o INDEXED BY outbox_other_account ON o.status = 'retry' AND o.cause = 'provider_scope_changed'
        AND o.provider = p.value AND o.provider_scope = :provider_scope
    LIMIT :rows_max))
RETURNING id
