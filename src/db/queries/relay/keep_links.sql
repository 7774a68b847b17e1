-- Keeps unsubscribe links working after old mails are deleted.
--
-- Today's links are *standalone*: they name the recipient and the family (kind of mail). An *old link*, from an earlier
-- release, has only the mail's id, and needs a row in which to look those up. This statement saves such a row for each
-- mail about to be deleted (`chosen`) that may have reached somebody with an old link. There are two cases.
INSERT INTO outbox_links (outbox_id, recipient_hash, family)
SELECT o.id, o.recipient_hash, o.family
FROM json_each((SELECT chosen FROM outbox_deletion WHERE id = 1)) j
CROSS JOIN outbox o ON o.id = j.value
-- Case 1: the mail was sent again after an attempt without a clear result, which sets `first_copy_provider`. The first
-- copy may have arrived, and nothing records which kind of link it had.
WHERE o.first_copy_provider IS NOT NULL
  OR (
    -- Case 2: the mail was sent, or may have been, since an operator's verdict of "not sent" can be wrong.
    (o.status = 'sent' OR o.cause = 'verdict_not_sent')
    -- It is skipped only if it certainly had no old link. A request to the provider that has none is marked by copying
    -- the start of its hash to `standalone_request`. Earlier releases never write that column, so after one of them has
    -- rendered the mail, the mark is NULL or belongs to another request.
    AND (o.standalone_request = substr(o.request_sha256, 1, 8)) IS NOT TRUE
  )
