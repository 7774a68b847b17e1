-- Stores a bounce for each recipient whom a mail server refused while it took, or may have taken, the mail for others.
-- Apps drop an address after a permanent bounce, so only one that does not exist gets that. They order events by their
-- time, so the bounce is a millisecond after the acceptance. Without a message id it proves no acceptance.
INSERT INTO receipts (event_id, news, detail, at, received_at, provider, provider_scope, message_id, tagged_id,
  recipient_hash, is_exact, is_refusal, outbox_id, details)
SELECT (c.value ->> 'attempt') || '.' || (one.value ->> 'hash'), 'bounced',
  iif(one.value ->> 'is_unknown', 'permanent', 'transient'), :now + 1, :now, o.provider, o.provider_scope,
  o.provider_message_id, o.id, one.value ->> 'hash', 1, 1, o.id,
  (SELECT json_object('message', one.value ->> 'reply') FROM letters WHERE outbox_id = o.id)
FROM json_each(:changes) c CROSS JOIN outbox o ON o.id = c.value ->> 'id'
  CROSS JOIN json_each(c.value -> 'bounces') one
WHERE c.value ->> 'leaves_out' = o.left_out AND o.provider_message_id IS c.value ->> 'message_id'
  AND o.provider IS NOT NULL
ON CONFLICT (event_id) DO NOTHING
