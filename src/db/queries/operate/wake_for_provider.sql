-- Runs after a pause has ended, and resumes the mails that were waiting for a provider to become available. :causes
-- lists the codes for such waits. :family is set if the pause covered only that family (kind of mail).
UPDATE outbox
-- {make_due} makes a mail due now, so that the next periodic check queues it.
SET cause = 'pause_lifted', {make_due}
WHERE seq IN (
  SELECT seq
  FROM outbox INDEXED BY outbox_waiting
  WHERE status = 'retry'
    AND cause IN (SELECT value FROM json_each(:causes))
    AND next_attempt_at > :now
    AND (:family IS NULL OR family = :family)
  LIMIT :rows_max
)
RETURNING id
