-- The provider's newest events about a mail, oldest first. `position` is that of the one of several recipients whom
-- an event is about.
SELECT news AS event_type, detail, at, received_at, is_refusal,
  (SELECT min(one.position) FROM outbox_recipients one
    WHERE one.outbox_id = r.outbox_id AND one.recipient_hash = r.recipient_hash AND {event_is_about_one}) AS position,
  (news = 'complained' OR detail IS 'permanent') AND NOT {event_is_about_one} AS recipient_unclear
FROM (SELECT * FROM receipts WHERE outbox_id = :id ORDER BY at DESC LIMIT :rows_max) r
ORDER BY at, received_at, position
