-- The fast path for provider events that suppress nobody, such as deliveries. It stores an event as already processed
-- if its mail is recorded as accepted under the same message id. Other events are left to record_event.sql.
--
-- - `receipts` holds the provider events: reports about a mail, such as a delivery or a bounce. `news` is their type.
-- - {new_events} unpacks the incoming JSON into the table `event`, whose columns are those below up to `is_refusal`.
--   `of_the_row` and `is_exact` say how an event identifies its recipient.
WITH {new_events}
INSERT INTO receipts (
  event_id, news, detail, at, provider, provider_scope, message_id, tagged_id, recipient_hash, of_the_row, is_exact,
  is_refusal, received_at, outbox_id, processed_at
)
SELECT event.*, :now, o.id, :now
FROM event
CROSS JOIN outbox o
WHERE o.provider = event.provider
  -- `provider_scope` identifies our account at the provider.
  AND o.provider_scope = event.provider_scope
  AND o.provider_message_id = event.message_id
  AND o.cause = 'accepted'
  -- If the event carries our mail id in a tag, that id must match too.
  AND o.id = coalesce(event.tagged_id, o.id)
ON CONFLICT (event_id) DO NOTHING
