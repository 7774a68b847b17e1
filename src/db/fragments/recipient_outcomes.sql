-- The columns from which Rust (`RecipientResults`) works out a result for each recipient of the mail `o`. The mail's
-- row stores only the worst result (`delivery`). If that is 'bounced', these columns can show that the mail bounced for
-- Ann but reached Bob.
--
-- `left_out`: the positions of the recipients who were omitted, or whom the mail server refused.
o.left_out,
-- `has_only_refusals`: nobody outside `left_out` can have bounced, because SMTP reports nothing after sending. That
-- does not hold for a mail that was sent twice (`first_copy_provider` is set).
o.provider IS 'smtp' AND o.left_out IS NOT NULL AND o.first_copy_provider IS NULL AS has_only_refusals,
-- `limited`: {limited_people} lists the recipients who were omitted because they have had too many mails.
{limited_people} AS limited,
-- `hashes`: all recipients in order. A mail with one recipient has no row in `outbox_recipients`.
(
  SELECT iif(count(*) = 0, json_array(o.recipient_hash), json_group_array(recipient_hash))
  FROM (SELECT recipient_hash FROM outbox_recipients WHERE outbox_id = o.id ORDER BY position)
) AS hashes,
-- `provider_events`: the latest report of each type (`news`) about each recipient. `detail` is the kind of bounce, and
-- `is_refusal` marks one that is certainly not an out-of-office reply.
(
  SELECT json_group_array(
    json_object('hash', hash, 'news', news, 'detail', detail, 'is_refusal', is_refusal, 'at', at)
  )
  FROM (
    -- The reports that are still stored, in `receipts`.
    SELECT r.recipient_hash AS hash, r.news, r.detail, r.is_refusal, max(r.at) AS at
    FROM outbox_recipients addressee
    -- {counts_for_delivery} filters out irrelevant events about another copy of the mail.
    CROSS JOIN receipts r ON r.outbox_id = o.id AND r.recipient_hash = addressee.recipient_hash
      AND {counts_for_delivery}
    -- {recipient_is_certain} is true if `r` is certainly about the recipient that it names.
    WHERE addressee.outbox_id = o.id AND {recipient_is_certain}
    GROUP BY 1, 2, 3, 4
    UNION ALL
    -- Old reports are deleted, but a bounce or complaint that blocked an address can still be read from its history.
    SELECT h.recipient_hash, h.reason, NULL, 0, h.at
    FROM outbox_recipients addressee
    CROSS JOIN suppression_history h ON h.recipient_hash = addressee.recipient_hash
    WHERE addressee.outbox_id = o.id AND h.outbox_id = o.id AND h.change = 'suppressed' AND h.reason = o.delivery
  )
) AS provider_events
