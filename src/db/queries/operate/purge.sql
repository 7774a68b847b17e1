-- Carries out a purge: an operator's cancellation of many mails. purge_chosen.sql selected the mails :ids earlier, so
-- each is checked again here. The flags :waiting and :dead say whether to include waiting mails and dead letters
-- (unsent mails that wait for an operator).
--
-- `suspect` marks a mail that may have crashed a Worker.
UPDATE outbox
SET
  status = 'canceled', cause = 'purged', last_error = NULL, dead_class = NULL, settled_at = :now, suspect = 0,
  next_attempt_at = NULL, relay_at = NULL, updated_at = :now
-- {mails_to_purge} lists those of :ids that the flags include, and that can still be canceled safely.
WHERE id IN (SELECT id FROM {mails_to_purge})
RETURNING id
