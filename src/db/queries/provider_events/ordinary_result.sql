-- The mails of the events that are stored and processed. No row for an event that has yet to be.
SELECT j.key AS position, r.outbox_id, o.status, r.received_at <> :now AS known, 0 AS proved, 0 AS conflict,
  0 AS second_mail, 0 AS recipient_unclear
FROM json_each(:event_ids) j CROSS JOIN receipts r ON r.event_id = j.value CROSS JOIN outbox o ON o.id = r.outbox_id
WHERE o.cause = 'accepted' AND o.provider_message_id = r.message_id
