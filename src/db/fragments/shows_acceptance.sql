-- Condition: the provider has given a sign that it took the request of the mail `m`: an event, a 2xx, or an answer that
-- it knows the key. No later refusal outweighs that.
(m.status IN ('sent', 'unknown') OR EXISTS (SELECT 1 FROM possible_attempts sign WHERE sign.outbox_id = m.id
  AND (sign.outcome <> 'ambiguous' OR sign.http_status < 300)))
