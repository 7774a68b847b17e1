-- Logs that an operator acknowledges the mails that the daily consistency check found missing, so that they raise no
-- alarm. It runs before accept_missing.sql stores their number in `accepted`.
--
-- Example: 100 mails were ever `recorded`, and the check `counted` 97 that exist or were deleted on purpose. The log
-- gets "3 missing", unless 3 or more are already acknowledged.
INSERT INTO operator_log (at, operator, action, subject, was, result, note)
SELECT
  :now, :operator, :action, :subject,
  (SELECT recorded - counted || ' missing' FROM reconciliations WHERE day = :day),
  :result, :note
WHERE EXISTS (SELECT 1 FROM reconciliations WHERE day = :day AND recorded - counted > coalesce(accepted, 0))
