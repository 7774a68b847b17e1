-- One file of a mail.
SELECT body FROM attachments WHERE outbox_id = :id AND position = :position
