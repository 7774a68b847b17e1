-- Keeps unsubscribe links working after old mails are deleted. Some links contain only a mail's id, so this statement
-- saves the recipient and family (kind of mail) of each mail about to be deleted (`chosen`) that may have carried one.
INSERT INTO outbox_links (outbox_id, recipient_hash, family)
SELECT o.id, o.recipient_hash, o.family
FROM json_each((SELECT chosen FROM outbox_deletion WHERE id = 1)) j
CROSS JOIN outbox o ON o.id = j.value
-- The mail was sent a second time on purpose, so its first copy may have arrived with such a link.
WHERE o.first_copy_provider IS NOT NULL
  OR (
    -- The mail was sent, or only an operator's judgment says that it was not.
    (o.status = 'sent' OR o.cause = 'verdict_not_sent')
    -- Its links may need the row. Only one case rules that out: a mail that was rendered without such a link has the
    -- start of its provider request's hash in `standalone_request`.
    AND (o.standalone_request = substr(o.request_sha256, 1, 8)) IS NOT TRUE
  )
