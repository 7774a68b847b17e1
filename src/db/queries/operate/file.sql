-- Reads one attachment of a mail as JSON, for an operator.
SELECT body FROM attachments WHERE outbox_id = :id AND position = :position
