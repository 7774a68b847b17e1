-- Makes the mails due that wait for a provider (with one of :causes), after a pause has ended. :family is set if the
-- pause covered only that family.
--
-- `relay_at` is when the relay next checks a mail. It is set only while the mail is waiting or being sent.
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
