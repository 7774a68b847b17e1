-- Reports the provider events that the fast path (record_ordinary.sql) has handled, in the columns of event_result.sql.
-- An event without a row here has to take the full path. `known` means that it was a repetition.
--
-- `receipts` holds the provider events.
SELECT
  j.key AS position, r.outbox_id, o.status, r.received_at <> :now AS known, 0 AS proved, 0 AS conflict,
  0 AS second_mail, 0 AS recipient_unclear
FROM json_each(:event_ids) j
CROSS JOIN receipts r ON r.event_id = j.value
CROSS JOIN outbox o ON o.id = r.outbox_id
WHERE o.cause = 'accepted' AND o.provider_message_id = r.message_id
