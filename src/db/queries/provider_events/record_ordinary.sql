-- The fast path for storing routine reports from a provider, such as deliveries, which block no address. If the mail is
-- recorded as accepted under the same message id, the event goes into `receipts` as already processed. Other events are
-- left to record_event.sql.
--
-- {new_events} unpacks the incoming JSON into the table `event`.
WITH {new_events}
INSERT INTO receipts (
  -- All but the last three columns are copied from `event`. new_events.sql describes them.
  event_id, news, detail, at, provider, provider_scope, message_id, tagged_id, recipient_hash, of_the_row, is_exact,
  is_refusal, fault, received_at, outbox_id, processed_at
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
