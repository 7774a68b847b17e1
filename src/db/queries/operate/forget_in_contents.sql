-- Removes a person's address and name from `cc` and `bcc` in the content (`letters`) of other people's mails. This is a
-- step of `sealpost forget`, which erases one person's data.
UPDATE letters AS l
SET body = {content_without_person}
WHERE outbox_id IN {mails_taken_out_of}
  -- A repeated erasure writes nothing.
  AND iif(json_valid(l.body), EXISTS (SELECT 1 FROM {cc_and_bcc_entries} WHERE goes AND entry ->> 'email' <> ''), 0)
