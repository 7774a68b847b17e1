-- The mail of an event that is stored and processed. No row if the event has yet to be.
SELECT r.outbox_id, o.status, r.received_at <> :now AS known, 0 AS proved, 0 AS conflict, 0 AS second_mail,
  0 AS recipient_unclear
FROM receipts r JOIN outbox o ON o.id = r.outbox_id
WHERE r.event_id = :event_id AND o.cause = 'accepted' AND o.provider_message_id = r.message_id
