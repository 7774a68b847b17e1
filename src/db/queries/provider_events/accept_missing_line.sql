-- Logs the acceptance of missing rows, with their number.
INSERT INTO operator_log (at, operator, action, subject, was, result, note)
SELECT :now, :operator, :action, :subject,
  (SELECT recorded - counted || ' missing' FROM reconciliations WHERE day = :day),
  :result, :note
WHERE EXISTS (SELECT 1 FROM reconciliations WHERE day = :day AND recorded - counted > coalesce(accepted, 0))
