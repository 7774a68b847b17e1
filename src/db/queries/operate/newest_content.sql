-- Reads the newest mail to :recipient_hash whose content is still stored, without HTML and text.
--
-- `letters` holds each mail's content.
SELECT {stored_mail}, {listed_content} AS content
FROM (
  SELECT max(o.seq) AS seq
  FROM {mails_to_recipient} mail
  CROSS JOIN outbox o ON o.id = mail.id
  WHERE EXISTS (SELECT 1 FROM letters WHERE outbox_id = o.id)
) AS newest
CROSS JOIN outbox o ON o.seq = newest.seq
CROSS JOIN letters l ON l.outbox_id = o.id
