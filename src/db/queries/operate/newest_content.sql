-- Reads the newest mail to :recipient_hash whose content is still stored, without HTML and text.
--
-- - `letters` holds each mail's content.
-- - {stored_mail} is the columns needed to display the mail `o`, such as its id and template.
-- - {listed_content} is the content `l` without HTML, text and oversized template data.
SELECT {stored_mail}, {listed_content} AS content
FROM (
  SELECT max(o.seq) AS seq
  -- {mails_to_recipient} lists the ids of the mails that have the person (:recipient_hash) as a recipient.
  FROM {mails_to_recipient} mail
  CROSS JOIN outbox o ON o.id = mail.id
  WHERE EXISTS (SELECT 1 FROM letters WHERE outbox_id = o.id)
    AND NOT EXISTS (
      SELECT 1 FROM outbox_recipients WHERE outbox_id = o.id AND +recipient_hash = :recipient_hash AND is_erased
    )
) AS newest
CROSS JOIN outbox o ON o.seq = newest.seq
CROSS JOIN letters l ON l.outbox_id = o.id
