-- Keeps what an unsubscribe link needs of each chosen mail, unless the mail is known to have had no such link.
INSERT INTO outbox_links (outbox_id, recipient_hash, family)
SELECT o.id, o.recipient_hash, o.family
FROM json_each((SELECT chosen FROM outbox_deletion WHERE id = 1)) j CROSS JOIN outbox o ON o.id = j.value
WHERE o.first_copy_provider IS NOT NULL OR ((o.status = 'sent' OR o.cause = 'verdict_not_sent')
  AND (o.standalone_request = substr(o.request_sha256, 1, 8)) IS NOT TRUE)
