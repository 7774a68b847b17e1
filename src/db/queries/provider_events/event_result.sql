-- Reports what each of the provider events :event_ids, such as a delivery or a bounce, has changed. It runs at the end
-- of the transaction that stores them, so a time equal to :now marks a row that this transaction wrote.
--
-- - `r` is the stored provider event.
-- - `o` is its mail, and is NULL if that has not been identified.
-- - `e` is an entry in Sealpost's own history of that mail.
SELECT
  -- `known`: the event had been received before.
  j.key AS position, r.outbox_id, r.received_at <> :now AS known,
  -- `proved`: the event is the first evidence that the provider accepted its mail, as after a send that timed out.
  coalesce(
    o.cause = 'proved_by_receipt'
    AND o.settled_at IS NOT NULL
    AND EXISTS (SELECT 1 FROM events e WHERE e.outbox_id = o.id AND e.cause = 'proved_by_receipt' AND e.at = :now),
    0
  ) AS proved,
  -- `conflict`: the provider's message id in the event is already stored for a different mail than `o`.
  coalesce(o.cause = 'message_id_conflict' AND o.updated_at = :now, 0) AS conflict,
  -- `second_mail`: it revealed that the mail was sent twice.
  EXISTS (
    SELECT 1
    FROM events e
    WHERE e.outbox_id = o.id AND e.cause = 'duplicate_seen' AND e.at = :now
  ) AS second_mail,
  -- {recipient_is_certain} is true if it is certain which of the mail's recipients the event `r` concerns.
  NOT {recipient_is_certain} AS recipient_unclear
FROM json_each(:event_ids) j
CROSS JOIN receipts r ON r.event_id = j.value
LEFT JOIN outbox o ON o.id = r.outbox_id
