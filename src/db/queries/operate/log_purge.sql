-- Writes a line into the operator log for each mail among :ids that purge.sql is about to cancel. The flags :waiting
-- and :dead say whether to include waiting mails and dead letters (unsent mails that wait for an operator).
--
-- - `was` records the state before the operation.
-- - `selection` records the operator's filter as JSON, if there was one.
-- - {mails_to_purge} lists those of :ids that the flags include, and that can still be canceled safely.
INSERT INTO operator_log (at, operator, action, subject, was, result, note, selection)
SELECT :now, :operator, 'purged', chosen.id, chosen.status, 'canceled', :note, :selection
FROM {mails_to_purge} AS chosen
