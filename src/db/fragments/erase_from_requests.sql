-- Erases the personal data of finished mails from stored batch requests. A batch request sends several mails in one
-- provider call, and its body is stored for retries. The including statement lists the mails in the table `mail`.
--
-- `request_id` differs from `idempotency_key` only for a mail in a batch request.
UPDATE provider_requests
-- The body is a JSON array of mails. An erased mail becomes an empty object, so the others keep their positions.
SET body = (
  SELECT json_group_array(
    json(iif(part.key IN (SELECT value FROM json_each(finished.positions)), json_object(), part.value))
  )
  FROM json_each(provider_requests.body) part
)
FROM (
  SELECT o.request_id, json_group_array(o.request_position) AS positions
  FROM mail
  CROSS JOIN outbox o ON o.id = mail.id
  -- A mail is finished if it is in a final state, or an operator has resolved its unknown outcome.
  WHERE coalesce(o.settled_at, o.resolved_at) IS NOT NULL AND o.request_id <> o.idempotency_key
  GROUP BY o.request_id
) AS finished
WHERE provider_requests.id = finished.request_id
  -- A request may change only if it will never be sent again: each of its mails is final or `unknown`.
  AND NOT EXISTS (
    SELECT 1
    FROM outbox batch_mail
    WHERE batch_mail.request_id = finished.request_id AND batch_mail.settled_at IS NULL
      AND batch_mail.status <> 'unknown'
  )
  AND iif(json_valid(body), json_type(body) = 'array', 0)
