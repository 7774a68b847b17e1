-- The mails that ended in a period and failed for at least one recipient, the newest first. One that another
-- has replaced for the same person is left out.
SELECT id, seq, family, status, cause, delivery, created_at, NULL AS waits_until, settled_at, settled_at AS place
FROM unreached_mails o
WHERE (settled_at, seq) < (:after, :after_seq) AND settled_at BETWEEN :from AND :until
  AND (:family IS NULL OR family = :family)
  AND NOT EXISTS (SELECT 1 {state_for_recipient} AND told.seq <> o.seq)
ORDER BY settled_at DESC, seq DESC
LIMIT :rows_max
