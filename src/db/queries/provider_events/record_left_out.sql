-- Stores a report for each person without whom a mail has gone out, although they should have got it. It goes into
-- `receipts` like a provider's, so that it becomes their result and an event for the app. It covers the mails of
-- :changes, which were just accepted, and those with new events. A mail server's refusal has its bounce instead.
--
-- It has no message id, since it holds for both copies of a mail that went out twice.
INSERT INTO receipts (
  event_id, news, at, received_at, provider, provider_scope, tagged_id, recipient_hash, is_exact, fault,
  outbox_id, details
)
SELECT
  o.id || '.' || o.recipient_hash, 'suppressed',
  -- Apps order events by time, so it is dated a millisecond after the acceptance.
  o.settled_at + 1, :now, o.provider, o.provider_scope, o.id, o.recipient_hash, 1,
  iif(o.cause = 'copies_left_out', 'unclear.suppressed', NULL), o.id,
  (
    SELECT iif(
      o.cause = 'copies_left_out',
      json_object('message', 'The provider suppresses one of the recipients, so the email went without cc and bcc.'),
      json_object('type', 'OnSealpostSuppressionList', 'message', 'The email went without this suppressed recipient.')
    )
    FROM letters WHERE outbox_id = o.id
  )
FROM outbox mail
CROSS JOIN outbox_people o ON o.seq = mail.seq
WHERE mail.id IN (
    SELECT value ->> 'id' FROM json_each(:changes)
    UNION ALL
    SELECT outbox_id FROM receipts WHERE outbox_id IS NOT NULL AND processed_at IS NULL
  )
  AND +mail.status = 'sent' AND o.cause IN ('recipient_suppressed', 'copies_left_out') AND o.delivery_at IS NULL
  AND NOT {is_not_meant}
ON CONFLICT (event_id) DO NOTHING
