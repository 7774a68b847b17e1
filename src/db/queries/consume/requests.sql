-- Reads the frozen (stored) provider requests of the mails that the claim :token holds. The flags summarise all mails
-- `m` of each request, so that the consumer can decide whether to repeat or discard it.
--
-- - `relay_at` is when the relay next checks a mail. It is set only while the mail is waiting or being sent.
-- - `lone_deaths` counts the crashes while the mail ran in isolation.
-- - `window_anchor_at` is when the provider may first have seen the request.
SELECT
  r.id, r.mails, r.body,
  min(m.window_anchor_at) AS first_call_at,
  max(m.status IN ('sent', 'unknown')) AS may_be_accepted,
  max({shows_acceptance}) AS shows_acceptance,
  max(m.relay_at IS NULL AND m.status <> 'sent') AS has_ended_mails
FROM (
  SELECT DISTINCT request_id
  FROM outbox
  WHERE claim_token = :token AND lone_deaths < :isolated_crashes_max
) held
JOIN provider_requests r ON r.id = held.request_id
JOIN outbox m ON m.request_id = r.id
GROUP BY r.id
