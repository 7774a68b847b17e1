-- Lists the newest :rows_max provider events of a mail, the oldest first.
--
-- `receipts` holds the provider events: reports about a mail, such as a delivery or a bounce. `news` is their type.
SELECT
  -- `is_refusal` marks a bounce that is certainly not an out-of-office reply.
  news AS event_type, detail, at, received_at, is_refusal, fault,
  -- Which recipient the event is about, if the mail has several.
  (
    SELECT min(addressee.position)
    FROM outbox_recipients addressee
    -- {recipient_is_certain} is true if it is certain which of the mail's recipients the event `r` concerns.
    WHERE addressee.outbox_id = r.outbox_id AND addressee.recipient_hash = r.recipient_hash AND {recipient_is_certain}
  ) AS position,
  -- A complaint or permanent bounce would normally block the address, but this one does not show whose.
  (news = 'complained' OR detail IS 'permanent') AND NOT {recipient_is_certain} AS recipient_unclear
FROM (SELECT * FROM receipts WHERE outbox_id = :id ORDER BY at DESC LIMIT :rows_max) r
ORDER BY at, received_at, position
