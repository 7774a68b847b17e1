-- Logs that an operator accounts for the mails that the daily consistency check (reconciliation) found missing. It runs
-- before accept_missing.sql. `recorded` counts the mails ever recorded, and `counted` those that exist or were deleted
-- on purpose.
--
-- `was` records the state before the operation.
INSERT INTO operator_log (at, operator, action, subject, was, result, note)
SELECT
  :now, :operator, :action, :subject,
  (SELECT recorded - counted || ' missing' FROM reconciliations WHERE day = :day),
  :result, :note
WHERE EXISTS (SELECT 1 FROM reconciliations WHERE day = :day AND recorded - counted > coalesce(accepted, 0))
