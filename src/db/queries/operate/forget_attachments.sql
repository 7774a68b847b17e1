-- Deletes the attachments of this person's finished mails. It returns the keys of their objects in the store, and an
-- empty text for a file that was in the database.
DELETE FROM attachments WHERE outbox_id IN {mails_to_forget}
RETURNING coalesce(object, '')
