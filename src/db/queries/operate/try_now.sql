-- Makes mails that wait for their next attempt due now, for `sealpost try-now`. The other mails of their batch requests
-- become due with them. :kept_back lists the causes of waiting that it does not override.
--
-- `relay_at` is when the relay next checks a mail. It is set only while the mail is waiting or being sent.
WITH chosen AS MATERIALIZED (
  SELECT id, request_id
  FROM outbox INDEXED BY outbox_tries
  WHERE status = 'retry'
    AND next_attempt_at > :now
    AND coalesce(not_before, 0) <= :now
    AND cause NOT IN (SELECT value FROM json_each(:kept_back))
    AND (:family IS NULL OR family = :family)
    AND (:ids IS NULL OR id IN (SELECT value FROM json_each(:ids)))
  ORDER BY next_attempt_at
  LIMIT :rows_max
)
UPDATE outbox
SET
  cause = 'tried_now', next_attempt_at = :now,
  relay_at = min(relay_at, :now),
  -- This resets the backoff that earlier claims have built up. Used attempts still count.
  claims_before = max(0, claim_count - attempt_count),
  updated_at = :now
WHERE status = 'retry'
  AND (id IN (SELECT id FROM chosen) OR request_id IN (SELECT request_id FROM chosen WHERE request_id IS NOT NULL))
RETURNING id
