-- Deletes the content of a person's finished mails. This is a step of `sealpost forget`, which erases one person's
-- data.
--
-- - `letters` holds each mail's content.
-- - {mails_to_forget} lists the ids of the finished mails that have the person in `to` or mention them.
DELETE FROM letters WHERE outbox_id IN {mails_to_forget} RETURNING 1
