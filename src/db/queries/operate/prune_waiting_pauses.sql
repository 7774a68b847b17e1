-- Deletes the waiting pauses of :scope that have expired, or that have the same reason as the pause in force. It runs
-- after an operator sets or lifts a pause.
--
-- `pauses_behind` holds operators' pauses that take over when the pause in force is lifted.
DELETE FROM pauses_behind
WHERE scope = :scope
  AND (until <= :now OR reason = (SELECT reason FROM pauses WHERE scope = :scope AND until > :now))
