-- Logs each mail that the purge is about to cancel.
INSERT INTO operator_log (at, operator, action, subject, was, result, note, selection)
SELECT :now, :operator, 'purged', chosen.id, chosen.status, 'canceled', :note, :selection
FROM (SELECT o.id, o.status, o.family FROM json_each(:ids) j CROSS JOIN outbox o ON o.id = j.value
  WHERE status IN ('pending', 'enqueued', 'retry', 'dead_letter') AND doubts = 0
    AND {may_end_alone} AND iif(status = 'dead_letter', :dead, :waiting)) AS chosen
