-- Query: the mails that wait for a retry, or are dead letters, although their provider works. Either their address is
-- blamed, or the refusal counted as an attempt, which it does only if other mail was accepted meanwhile.
SELECT *
FROM outbox o
WHERE last_error IN ('deferred_by_server', 'refusal_unexplained') AND ({blames_address} OR attempt_count > 0)
  AND seq IN (
    SELECT seq FROM (
      SELECT seq FROM outbox INDEXED BY outbox_waiting
      WHERE status = 'retry' AND next_attempt_at IS NOT NULL AND cause IN ('deferred_by_server', 'refusal_unexplained')
      LIMIT 1000
    )
    UNION ALL
    SELECT seq FROM (SELECT seq FROM outbox WHERE status = 'dead_letter' AND seq > 0 ORDER BY seq DESC LIMIT 1000)
  )
