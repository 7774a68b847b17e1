-- Keeps unsubscribe links working after old mails are deleted.
--
-- A *standalone* link itself names the recipient and the family (kind of mail). A link from an older release has only
-- the mail's id, and needs a row in which to look them up. This statement saves such a row for each mail about to be
-- deleted (`chosen`) that may have reached somebody with an old link.
INSERT INTO outbox_links (outbox_id, recipient_hash, family)
SELECT o.id, o.recipient_hash, o.family
FROM json_each((SELECT chosen FROM outbox_deletion WHERE id = 1)) j
CROSS JOIN outbox o ON o.id = j.value
-- An attempt at `first_copy_provider` had no clear result, and its request was discarded to send the mail again. That
-- first copy may have arrived, with either kind of link.
WHERE o.first_copy_provider IS NOT NULL
  OR (
    -- The mail was sent, or only an operator's judgment says that it was not.
    (o.status = 'sent' OR o.cause = 'verdict_not_sent')
    -- Its link is not known to be standalone. When a request to the provider is rendered without an old link, the start
    -- of its hash is stored in `standalone_request`. NULL, or the hash of an earlier request, proves nothing.
    AND (o.standalone_request = substr(o.request_sha256, 1, 8)) IS NOT TRUE
  )
