-- What showing a mail, or sending it again, needs to know of it.
SELECT {stored_mail}, o.status, o.cause, o.app, o.recipient_hash, o.not_before, o.not_after,
  o.letter_bytes AS content_bytes, l.body AS content
FROM outbox o LEFT JOIN letters l ON l.outbox_id = o.id
WHERE o.id = :id
