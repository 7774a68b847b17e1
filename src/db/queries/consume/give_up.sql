-- Gives up frozen requests that cannot be used any more, if none of their mails may have been accepted. The mails are
-- frozen again under a new idempotency key, because the provider may remember the old one. Only mails that this very
-- list has just changed are affected: a late repetition would find other requests. :changes lists only mails that give
-- up their request. Without a request, `left_out` names the recipients that the next one leaves out.
-- Those who were over max_per_recipient stay among them.
-- A first copy is given up although it may have been accepted, once. It keeps its provider, whose answer or event may
-- still come.
UPDATE outbox SET
  {without_request},
  first_copy_provider = coalesce(first_copy_provider, iif(doubts > 0, provider, NULL)),
  provider = iif(doubts > 0, coalesce(first_copy_provider, provider), NULL),
  provider_scope = iif(doubts > 0, provider_scope, NULL),
  left_out = (SELECT nullif(json_group_array(r.position), '[]') FROM outbox_recipients r
    LEFT JOIN outbox_recipient_counts c ON c.outbox_id = r.outbox_id AND c.recipient_hash = r.recipient_hash
    WHERE r.outbox_id = outbox.id
      AND (c.stopped_at IS NOT NULL OR r.position IN (SELECT value FROM json_each(given_up.leaves_out)))),
  goes_alone = max(goes_alone, given_up.was_refused, given_up.is_first_copy)
FROM (SELECT o.request_id, max(c.value ->> 'gives_up' = 'refused') AS was_refused,
    max(c.value ->> 'gives_up' = 'first_copy' AND o.first_copy_provider IS NULL) AS is_first_copy,
    max(c.value ->> 'leaves_out') AS leaves_out
  FROM json_each(:changes) c JOIN outbox o ON o.id = c.value ->> 'id'
  WHERE o.updated_at = :now AND o.cause = c.value ->> 'cause'
  GROUP BY o.request_id) AS given_up
WHERE outbox.request_id = given_up.request_id AND outbox.settled_at IS NULL
  AND NOT EXISTS (SELECT 1 FROM outbox o WHERE o.request_id = given_up.request_id
    AND (({request_doubts} > 0 AND NOT given_up.is_first_copy) OR o.status IN ('sent', 'unknown', 'processing')))
