-- Saves the recipient and family of mails that are about to be deleted, so that unsubscribe links which contain only a
-- mail's id keep working. A mail is skipped if it cannot have been sent, or if `standalone_request` matches its
-- request's hash, which means that the request had no such link.
--
-- `first_copy_provider` is set if the mail is sent a second time on purpose (`at_least_once`).
INSERT INTO outbox_links (outbox_id, recipient_hash, family)
SELECT o.id, o.recipient_hash, o.family
FROM json_each((SELECT chosen FROM outbox_deletion WHERE id = 1)) j
CROSS JOIN outbox o ON o.id = j.value
WHERE o.first_copy_provider IS NOT NULL
  OR (
    (o.status = 'sent' OR o.cause = 'verdict_not_sent')
    AND (o.standalone_request = substr(o.request_sha256, 1, 8)) IS NOT TRUE
  )
