-- Finds a mail of the :urgent_families that the SMTP server has turned away for a limit, and that is about to try
-- again.
SELECT 1
FROM outbox INDEXED BY outbox_waiting
WHERE status = 'retry' AND cause = 'provider_rate_limited' AND provider = 'smtp'
  AND family IN (SELECT value FROM json_each(:urgent_families))
  AND next_attempt_at BETWEEN :now - :within_ms AND :now + :within_ms
LIMIT 1
