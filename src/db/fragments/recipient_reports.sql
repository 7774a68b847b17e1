-- Query: what the provider has reported about each recipient of the mail `o`, such as 'delivered' for Ann and 'bounced'
-- for Bob. A mail with a single recipient gives no rows, because it has none in `outbox_recipients`.
--
-- `news` is the report's type, `detail` the kind of bounce, and `is_refusal` marks a bounce that is certainly not an
-- out-of-office reply.

-- The reports that are still stored, in `receipts`. Of repeated reports, only the latest is returned.
SELECT r.recipient_hash AS hash, r.news, r.detail, r.is_refusal, max(r.at) AS at,
  r.fault IS 'address.full' AS is_full, (r.fault GLOB 'set_up*') IS 1 AS is_set_up
FROM outbox_recipients addressee
-- A mail may have gone out twice. {counts_for_delivery} leaves out the reports that then do not affect its result, such
-- as the failure of one copy when the other was delivered.
CROSS JOIN receipts r ON r.outbox_id = o.id AND r.recipient_hash = addressee.recipient_hash
  AND {counts_for_delivery}
-- Some providers name the mail's `to` even if somebody in `cc` bounced. {recipient_is_certain} is true if `r` cannot be
-- such a report.
WHERE addressee.outbox_id = o.id AND {recipient_is_certain}
GROUP BY hash, news, detail, is_refusal
UNION ALL
-- Old reports are deleted. But if a bounce or complaint blocked an address, the history of blocked addresses still
-- shows which recipient it was about.
SELECT history.recipient_hash, history.reason AS news, NULL AS detail, 0 AS is_refusal, history.at, 0 AS is_full,
  0 AS is_set_up
FROM outbox_recipients addressee
CROSS JOIN suppression_history history ON history.recipient_hash = addressee.recipient_hash
WHERE addressee.outbox_id = o.id AND history.outbox_id = o.id AND history.change = 'suppressed'
  -- The address was blocked for the mail's stored result: both are 'bounced', or both 'complained'.
  AND history.reason = o.delivery
