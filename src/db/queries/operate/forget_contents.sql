-- Deletes the content of a person's finished mails. This is a step of `forget`, which erases one person's data.
--
-- `letters` holds each mail's content.
DELETE FROM letters WHERE outbox_id IN {mails_to_forget} RETURNING 1
