-- Keeps unsubscribe links working after old mails are deleted.
--
-- Today's links are *standalone*: they name the recipient and the family. An *old link*, without `for=`, has
-- only the mail's id, and needs a row in which to look those up. This statement saves such a row for each mail about to
-- be deleted (`chosen`) that may have reached somebody with an old link. There are two cases.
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
    -- A request to the provider that is free of old links is marked in `standalone_request`. The mark is the start of
    -- the request's hash. The comparison has three results:
    --
    -- - TRUE: the mail's last request is the marked one. Skip the mail.
    -- - FALSE: the marked request was replaced by one that may have an old link. Save the row.
    -- - NULL: the mark or the hash is missing, so the link may be old. Save the row.
    AND (o.standalone_request = substr(o.request_sha256, 1, 8)) IS NOT TRUE
  )
