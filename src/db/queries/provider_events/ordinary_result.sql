-- Runs when a provider reports events such as deliveries, after record_ordinary.sql has stored the routine ones in
-- `receipts`. Returns those of :event_ids that need no further work, because their mail is already recorded as accepted
-- under the same message id. The caller passes the other events to the slower record_event.sql.
SELECT
  -- `known` means that the event had been received before. The last four columns flag special cases, which a routine
  -- event never is. They give the rows the same shape as those of event_result.sql.
  j.key AS position, r.outbox_id, r.received_at <> :now AS known, 0 AS proved, 0 AS conflict,
  0 AS second_mail, 0 AS recipient_unclear
FROM json_each(:event_ids) j
CROSS JOIN receipts r ON r.event_id = j.value
CROSS JOIN outbox o ON o.id = r.outbox_id
WHERE o.cause = 'accepted' AND o.provider_message_id = r.message_id
