-- Deletes the attachments of a person's finished mails. This is a step of `sealpost forget`, which erases one person's
-- data. Returns their keys in the file store, for the caller to delete, or '' for a file that was in the database.
--
-- {mails_to_forget} lists the ids of the finished mails that have the person in `to` or mention them.
DELETE FROM attachments
WHERE outbox_id IN {mails_to_forget}
RETURNING coalesce(object, '')
