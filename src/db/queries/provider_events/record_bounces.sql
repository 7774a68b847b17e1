-- An SMTP server can refuse some recipients and accept the mail for the rest. When the results of sends (:changes) are
-- saved, this statement stores each refusal in `receipts`, as if a provider had reported a bounce.
--
-- Example: the server accepts Ann and refuses Bob. The mail's result has Bob and the server's `reply` in `bounces`.
-- If the server's final response was lost, his bounce has no message id, and so proves no acceptance.
INSERT INTO receipts (
  event_id, news, detail, at, received_at, provider, provider_scope, message_id, tagged_id, recipient_hash,
  is_exact, is_refusal, outbox_id, details
)
SELECT
  -- The event's id is made of attempt and recipient, so a repeated transaction adds nothing.
  (result.value ->> 'attempt') || '.' || (bounce.value ->> 'hash'),
  'bounced',
  -- Apps drop an address after a permanent bounce, so only a nonexistent address (`is_unknown`) gets one.
  iif(bounce.value ->> 'is_unknown', 'permanent', 'transient'),
  -- Apps order events by time, so the bounce is dated a millisecond after the acceptance.
  :now + 1 AS at,
  :now AS received_at,
  o.provider, o.provider_scope, o.provider_message_id,
  o.id AS tagged_id,
  bounce.value ->> 'hash',
  -- The event is certainly about this recipient, and is no out-of-office reply.
  1 AS is_exact, 1 AS is_refusal,
  o.id AS outbox_id,
  -- The server's text is personal data, so it is stored only while the mail's content (in `letters`) exists.
  (SELECT json_object('message', bounce.value ->> 'reply') FROM letters WHERE outbox_id = o.id)
FROM json_each(:changes) result
CROSS JOIN outbox o ON o.id = result.value ->> 'id'
CROSS JOIN json_each(result.value -> 'bounces') bounce
-- Only if this result was applied to the mail: its row has the same excluded recipients and message id.
WHERE result.value ->> 'unreached_recipients' = o.left_out
  AND o.provider_message_id IS result.value ->> 'message_id'
  AND o.provider IS NOT NULL
ON CONFLICT (event_id) DO NOTHING
