-- Reads the stored provider requests of the mails that a Worker has claimed (locked for sending) with :token. A request
-- is stored so that a retry sends the same bytes, and may hold a batch of mails `m`. From the flags, where max() means
-- "for any of its mails", the Worker decides whether to repeat or discard it.
--
-- `window_anchor_at` is when the provider may first have seen the request. The status 'unknown' means that the provider
-- may or may not have accepted the mail.
SELECT
  r.id, r.mails, r.body,
  min(m.window_anchor_at) AS first_call_at,
  max(m.status IN ('sent', 'unknown')) AS may_be_accepted,
  -- {shows_acceptance} is true if the state of `m`, or a response to an attempt, suggests that it was accepted.
  max({shows_acceptance}) AS shows_acceptance,
  -- Whether a mail has ended in a state other than 'sent'. `relay_at` is set only while a mail is waiting or being
  -- sent.
  max(m.relay_at IS NULL AND m.status <> 'sent') AS has_ended_mails
FROM (
  SELECT DISTINCT request_id
  FROM outbox
  -- Skip a mail that has crashed too many Workers while processed alone (`lone_deaths`): reading it may be the cause.
  WHERE claim_token = :token AND lone_deaths < :isolated_crashes_max
) needed
JOIN provider_requests r ON r.id = needed.request_id
JOIN outbox m ON m.request_id = r.id
GROUP BY r.id
