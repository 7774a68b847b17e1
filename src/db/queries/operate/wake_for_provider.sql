-- Runs after a pause has ended, and resumes the mails that were waiting for a provider to become available. :causes
-- lists the codes for such waits. :family is set if the pause covered only that family (kind of mail).
--
-- `relay_at` is the time of a mail's next periodic check. It is set only while the mail is waiting or being sent.
UPDATE outbox
SET cause = 'pause_lifted', next_attempt_at = :now, relay_at = min(relay_at, :now), updated_at = :now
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
