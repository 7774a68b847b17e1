-- Query: the provider's latest report of each type (`news`) about each recipient of the mail `o`, if it has several.
-- `detail` is the kind of bounce, and `is_refusal` marks one that is certainly not an out-of-office reply.

-- The reports that are still stored, in `receipts`.
SELECT r.recipient_hash AS hash, r.news, r.detail, r.is_refusal, max(r.at) AS at
FROM outbox_recipients addressee
-- {counts_for_delivery} filters out irrelevant events about another copy of the mail.
CROSS JOIN receipts r ON r.outbox_id = o.id AND r.recipient_hash = addressee.recipient_hash
  AND {counts_for_delivery}
-- {recipient_is_certain} is true if `r` is certainly about the recipient that it names.
WHERE addressee.outbox_id = o.id AND {recipient_is_certain}
GROUP BY hash, news, detail, is_refusal
UNION ALL
-- Old reports are deleted, but a bounce or complaint that blocked an address can still be read from its history.
SELECT history.recipient_hash, history.reason AS news, NULL AS detail, 0 AS is_refusal, history.at
FROM outbox_recipients addressee
CROSS JOIN suppression_history history ON history.recipient_hash = addressee.recipient_hash
WHERE addressee.outbox_id = o.id AND history.outbox_id = o.id AND history.change = 'suppressed'
  -- The address was blocked for the mail's stored result: both are 'bounced', or both 'complained'.
  AND history.reason = o.delivery
