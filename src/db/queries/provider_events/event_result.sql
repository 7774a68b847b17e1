-- Reports what each of the incoming provider events :event_ids has changed, at the end of the transaction that stores
-- them in `receipts`. A time equal to :now marks a row that this transaction wrote.
SELECT
  -- `known`: the event had been received before.
  j.key AS position, r.outbox_id, o.status, r.received_at <> :now AS known,
  -- `proved`: the event is the first evidence that the provider accepted its mail.
  coalesce(
    o.cause = 'proved_by_receipt'
    AND o.settled_at IS NOT NULL
    AND EXISTS (SELECT 1 FROM events e WHERE e.outbox_id = o.id AND e.cause = 'proved_by_receipt' AND e.at = :now),
    0
  ) AS proved,
  -- `conflict`: its message id belongs to another mail.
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
