-- Carries out a purge: an operator's cancellation of many mails. purge_chosen.sql selected the mails :ids earlier, so
-- each is checked again here. The flags :waiting and :dead say whether to include waiting mails and dead letters
-- (unsent mails that wait for an operator).
--
-- - `doubts` counts the attempts that the provider may have accepted.
-- - `suspect` marks a mail that may have crashed a Worker.
UPDATE outbox
SET
  status = 'canceled', cause = 'purged', last_error = NULL, dead_class = NULL, settled_at = :now, suspect = 0,
  next_attempt_at = NULL, relay_at = NULL, updated_at = :now
WHERE id IN (
  SELECT id
  FROM (
    SELECT o.id, o.status, o.family
    FROM json_each(:ids) j
    CROSS JOIN outbox o ON o.id = j.value
    WHERE status IN ('pending', 'enqueued', 'retry', 'dead_letter')
      AND doubts = 0
      -- {may_end_alone} is true unless the mail is in a batch request that the provider may have accepted.
      AND {may_end_alone}
      AND iif(status = 'dead_letter', :dead, :waiting)
  )
)
RETURNING id
