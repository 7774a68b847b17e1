-- Says why each of the mails :ids must not be retried. The code is NULL if it may be.
SELECT o.id, o.seq, {why_not_retryable} AS why_not_retryable
FROM json_each(:ids) wanted
CROSS JOIN outbox o ON o.id = wanted.value
