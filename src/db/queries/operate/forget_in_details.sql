-- Deletes the details of the provider events (`receipts`) about a person who is being taken out of other people's
-- mails. This is a step of `sealpost forget`, which erases one person's data. It needs the address, so it runs before
-- forget_in_contents.sql.
--
-- An open or a click has an IP address, and goes if it may be theirs. A bounce whose recipient is unclear stays unless
-- it names them, because it may be all that explains why somebody else lacks the mail.
UPDATE receipts AS r
SET details = NULL
WHERE outbox_id IN {mails_taken_out_of}
  AND details IS NOT NULL
  AND (
    +recipient_hash IN (SELECT recipient_hash FROM outbox_recipients WHERE outbox_id = r.outbox_id AND is_erased)
    OR (+news IN ('opened', 'clicked') AND {may_be_about_erased})
    OR EXISTS (SELECT 1 FROM (SELECT r.outbox_id AS outbox_id, r.details AS text) AS quoting WHERE {quotes_person})
  )
