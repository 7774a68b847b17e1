-- Stores a bounce event for each recipient that an SMTP server refused while it accepted, or may have accepted, the
-- mail for others. This statement runs when the consumer records its results: :changes has an item `c` for each mail
-- concerned. Without a message id, such an event proves no acceptance.
--
-- - `letters` holds each mail's content.
-- - `receipts` holds the provider events.
-- - `news` is the event type.
INSERT INTO receipts (
  event_id, news, detail, at, received_at, provider, provider_scope, message_id, tagged_id, recipient_hash,
  is_exact, is_refusal, outbox_id, details
)
SELECT
  (c.value ->> 'attempt') || '.' || (one.value ->> 'hash'),
  'bounced',
  -- Apps drop an address after a permanent bounce, so only a nonexistent address (`is_unknown`) gets one.
  iif(one.value ->> 'is_unknown', 'permanent', 'transient'),
  -- Apps order events by time, so the bounce is dated a millisecond after the acceptance.
  :now + 1,
  :now, o.provider, o.provider_scope, o.provider_message_id, o.id, one.value ->> 'hash', 1, 1, o.id,
  -- The server's text is personal data, so it is stored only while the content exists.
  (SELECT json_object('message', one.value ->> 'reply') FROM letters WHERE outbox_id = o.id)
FROM json_each(:changes) c
CROSS JOIN outbox o ON o.id = c.value ->> 'id'
CROSS JOIN json_each(c.value -> 'bounces') one
WHERE c.value ->> 'leaves_out' = o.left_out
  AND o.provider_message_id IS c.value ->> 'message_id'
  AND o.provider IS NOT NULL
ON CONFLICT (event_id) DO NOTHING
