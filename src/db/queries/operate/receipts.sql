-- The provider's newest events about a mail, oldest first.
SELECT news, detail, at, received_at,
  (news = 'complained' OR detail IS 'permanent') AND NOT {event_is_about_one} AS recipient_unclear
FROM (SELECT * FROM receipts WHERE outbox_id = :id ORDER BY at DESC LIMIT :rows_max) r
ORDER BY at, received_at
