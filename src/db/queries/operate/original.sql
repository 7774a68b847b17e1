-- Reads the mail :id for an operator who views it or sends it again. `content` is NULL once it has been deleted.
--
-- - `letters` holds each mail's content.
-- - `letter_bytes` is the size of the content and its attachments.
-- - {stored_mail} is the columns needed to display the mail `o`, such as its id and template.
SELECT
  {stored_mail}, o.status, o.cause, o.app, o.recipient_hash, o.not_before, o.not_after,
  o.letter_bytes AS content_bytes, l.body AS content
FROM outbox o
LEFT JOIN letters l ON l.outbox_id = o.id
WHERE o.id = :id
