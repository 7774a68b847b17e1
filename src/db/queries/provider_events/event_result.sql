-- Reports what recording the provider events :event_ids has changed. `known` means that an event was a repetition,
-- `proved` that it first showed its mail to be accepted, `conflict` that its message id belongs to another mail, and
-- `second_mail` that it revealed a duplicate send.
--
-- `receipts` holds the provider events.
SELECT
  j.key AS position, r.outbox_id, o.status, r.received_at <> :now AS known,
  coalesce(
    o.cause = 'proved_by_receipt'
    AND o.settled_at IS NOT NULL
    AND EXISTS (SELECT 1 FROM events e WHERE e.outbox_id = o.id AND e.cause = 'proved_by_receipt' AND e.at = :now),
    0
  ) AS proved,
  coalesce(o.cause = 'message_id_conflict' AND o.updated_at = :now, 0) AS conflict,
  EXISTS (
    SELECT 1
    FROM events e
    WHERE e.outbox_id = o.id AND e.cause = 'duplicate_seen' AND e.at = :now
  ) AS second_mail,
  NOT {event_is_about_one} AS recipient_unclear
FROM json_each(:event_ids) j
CROSS JOIN receipts r ON r.event_id = j.value
LEFT JOIN outbox o ON o.id = r.outbox_id
