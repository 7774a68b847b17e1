-- Deletes the providers' replies that name a person who is being taken out of other people's mails. This is a step of
-- `sealpost forget`, which erases one person's data. It needs the address, so it runs before forget_in_contents.sql.
UPDATE attempts
SET reply = NULL
WHERE id IN (
  SELECT quoting.id
  FROM (SELECT id, outbox_id, reply AS text FROM attempts WHERE outbox_id IN {mails_taken_out_of}) AS quoting
  WHERE quoting.text IS NOT NULL AND {quotes_person}
)
