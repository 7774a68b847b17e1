-- Logs that an operator acknowledges the mails that the daily consistency check (reconciliation) found missing, so that
-- they raise no alarm. `recorded` counts the mails ever recorded, `counted` those that exist or were deleted on
-- purpose, and `accepted` the missing ones that are already acknowledged. This runs before accept_missing.sql updates
-- `accepted`, and logs nothing unless more mails are missing.
--
-- `was` records the state before the operation.
INSERT INTO operator_log (at, operator, action, subject, was, result, note)
SELECT
  :now, :operator, :action, :subject,
  (SELECT recorded - counted || ' missing' FROM reconciliations WHERE day = :day),
  :result, :note
WHERE EXISTS (SELECT 1 FROM reconciliations WHERE day = :day AND recorded - counted > coalesce(accepted, 0))
