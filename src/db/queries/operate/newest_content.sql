-- The newest stored mail to this person, with as much of its letter as a list needs.
SELECT {stored_mail}, {listed_content} AS content
FROM (SELECT max(o.seq) AS seq FROM {mails_to_recipient} mail CROSS JOIN outbox o ON o.id = mail.id
    WHERE EXISTS (SELECT 1 FROM letters WHERE outbox_id = o.id)) AS newest
  CROSS JOIN outbox o ON o.seq = newest.seq CROSS JOIN letters l ON l.outbox_id = o.id
