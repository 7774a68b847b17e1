-- Stores a bounce for each recipient whom an SMTP server refused while it took the mail for the others. The bounce goes
-- into `receipts`, the table of provider events, so that it is processed like one that a provider reported.
--
-- It runs when a Worker saves the results of its attempts to send (:changes). Suppose a mail is for Ann and Bob, and
-- the server refuses Bob. The `result` then has:
--
-- - `bounces`: one item, with the `hash` of Bob's address and the server's `reply`.
-- - `unreached_recipients`: [1], Bob's position among the recipients.
-- - `message_id`: the id under which the mail was accepted, or none if the server's final response was lost.
INSERT INTO receipts (
  event_id, news, detail, at, received_at, provider, provider_scope, message_id, tagged_id, recipient_hash,
  is_exact, is_refusal, fault, outbox_id, details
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
  -- The bounce is certainly about this recipient (`is_exact`), and is no out-of-office reply (`is_refusal`).
  1 AS is_exact, 1 AS is_refusal,
  bounce.value ->> 'fault',
  o.id AS outbox_id,
  -- The server's text is personal data, so it is stored only while the mail's content (in `letters`) exists.
  (SELECT json_object('message', bounce.value ->> 'reply') FROM letters WHERE outbox_id = o.id)
FROM json_each(:changes) result
CROSS JOIN outbox o ON o.id = result.value ->> 'id'
CROSS JOIN json_each(result.value -> 'bounces') bounce
-- Earlier in this transaction, the result's message id and unreached recipients (as `left_out`) were copied to the
-- mail, unless another attempt was already recorded as the accepted one. That attempt may have reached Bob, so his
-- bounce is stored only if the mail agrees with this result.
WHERE result.value ->> 'unreached_recipients' = o.left_out
  AND o.provider_message_id IS result.value ->> 'message_id'
  AND o.provider IS NOT NULL
ON CONFLICT (event_id) DO NOTHING
