-- Makes mails that wait for their next attempt due now, for `sealpost try-now`. Mails that share a provider request
-- (`request_id`) with them become due too. Mails that are scheduled for later, or would only have to wait again, are
-- skipped.
--
-- `relay_at` is the time of a mail's next periodic check. It is set only while the mail is waiting or being sent.
WITH chosen AS MATERIALIZED (
  -- {mails_to_try_now} selects the next :rows_max such mails that pass the operator's filters.
  {mails_to_try_now}
)
UPDATE outbox
SET
  cause = 'tried_now', next_attempt_at = :now,
  relay_at = min(relay_at, :now),
  -- The backoff grows with `claim_count - claims_before`, the times that a Worker has picked the mail up. This reduces
  -- that number to the attempts that were really made.
  claims_before = max(0, claim_count - attempt_count),
  updated_at = :now
WHERE status = 'retry'
  AND (id IN (SELECT id FROM chosen) OR request_id IN (SELECT request_id FROM chosen WHERE request_id IS NOT NULL))
RETURNING id
