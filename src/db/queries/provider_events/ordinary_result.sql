-- Reports which of the incoming provider events :event_ids (in `receipts`) need no further work: their mail is already
-- recorded as accepted under the same message id. It follows the fast path, record_ordinary.sql. The caller passes any
-- event without a row here to record_event.sql.
SELECT
  -- `known` means that the event had been received before. The zeros fill the columns in which event_result.sql reports
  -- special cases.
  j.key AS position, r.outbox_id, o.status, r.received_at <> :now AS known, 0 AS proved, 0 AS conflict,
  0 AS second_mail, 0 AS recipient_unclear
FROM json_each(:event_ids) j
CROSS JOIN receipts r ON r.event_id = j.value
CROSS JOIN outbox o ON o.id = r.outbox_id
WHERE o.cause = 'accepted' AND o.provider_message_id = r.message_id
