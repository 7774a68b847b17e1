-- The columns from which Rust (`RecipientResults`) works out what happened to the mail `o` for each recipient.
--
-- - `receipts` holds the events that providers report, and `news` is their type, such as 'bounced'.
-- - `first_copy_provider` is set if the mail is deliberately sent twice, because its first outcome was unknown.
-- - `left_out` lists the positions of the recipients who are excluded from the mail.
o.left_out,
-- SMTP reports no later events, so the mail server's refusals of single recipients are all that is known.
o.provider IS 'smtp' AND o.left_out IS NOT NULL AND o.first_copy_provider IS NULL AS has_only_refusals,
-- {limited_people} lists the recipients who were dropped because they have had too many mails.
{limited_people} AS limited,
-- All recipients in order. A mail with one recipient has no row in `outbox_recipients`.
(
  SELECT iif(count(*) = 0, json_array(o.recipient_hash), json_group_array(recipient_hash))
  FROM (SELECT recipient_hash FROM outbox_recipients WHERE outbox_id = o.id ORDER BY position)
) AS hashes,
(
  SELECT json_group_array(
    json_object('hash', hash, 'news', news, 'detail', detail, 'is_refusal', is_refusal, 'at', at)
  )
  FROM (
    -- The latest event of each type for each recipient (`addressee`). `detail` is the kind of bounce, and `is_refusal`
    -- marks one that is certainly not an out-of-office reply.
    SELECT r.recipient_hash AS hash, r.news, r.detail, r.is_refusal, max(r.at) AS at
    FROM outbox_recipients addressee
    -- {counts_for_delivery} filters out irrelevant events about another copy of the mail.
    CROSS JOIN receipts r ON r.outbox_id = o.id AND r.recipient_hash = addressee.recipient_hash
      AND {counts_for_delivery}
    -- {recipient_is_certain} is true if `r` is certainly about the recipient that it names.
    WHERE addressee.outbox_id = o.id AND {recipient_is_certain}
    GROUP BY 1, 2, 3, 4
    UNION ALL
    -- A bounce or complaint that suppressed somebody stays in the history after its provider event is deleted.
    SELECT h.recipient_hash, h.reason, NULL, 0, h.at
    FROM outbox_recipients addressee
    CROSS JOIN suppression_history h ON h.recipient_hash = addressee.recipient_hash
    WHERE addressee.outbox_id = o.id AND h.outbox_id = o.id AND h.change = 'suppressed' AND h.reason = o.delivery
  )
) AS provider_events
