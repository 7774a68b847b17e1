-- Mails that are owed; the one that the relay looks at first comes first.
SELECT id, seq, family, status, cause, delivery, created_at,
  iif(cause = 'app_limit', NULL, coalesce(next_attempt_at, not_before)) AS waits_until,
  settled_at, relay_at AS place
FROM outbox
WHERE relay_at IS NOT NULL AND (relay_at, seq) > (:after, :after_seq) AND (:family IS NULL OR family = :family)
  AND (:cause IS NULL OR :cause IN (cause, last_error))
ORDER BY relay_at, seq
LIMIT :rows_max
