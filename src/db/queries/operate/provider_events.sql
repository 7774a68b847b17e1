-- Lists the newest :rows_max provider events of a mail, the oldest first.
--
-- - `receipts` holds the provider events.
-- - `news` is the event type.
SELECT
  news AS event_type, detail, at, received_at, is_refusal,
  -- Which recipient the event is about, if the mail has several.
  (
    SELECT min(one.position)
    FROM outbox_recipients one
    WHERE one.outbox_id = r.outbox_id AND one.recipient_hash = r.recipient_hash AND {event_is_about_one}
  ) AS position,
  -- The event would have suppressed its recipient, but does not identify them.
  (news = 'complained' OR detail IS 'permanent') AND NOT {event_is_about_one} AS recipient_unclear
FROM (SELECT * FROM receipts WHERE outbox_id = :id ORDER BY at DESC LIMIT :rows_max) r
ORDER BY at, received_at, position
