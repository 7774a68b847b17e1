-- Condition: there is evidence that the provider accepted the request of the mail `m`: an event, a 2xx status, or a
-- response that the idempotency key is in use. No later refusal outweighs that evidence.
(
  m.status IN ('sent', 'unknown')
  OR EXISTS (
    SELECT 1
    FROM possible_attempts sign
    WHERE sign.outbox_id = m.id AND (sign.outcome <> 'ambiguous' OR sign.http_status < 300)
  )
)
