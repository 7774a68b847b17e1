-- Discards frozen (stored) provider requests that cannot be used any more, so that their mails are rendered again under
-- a new idempotency key. This statement runs when the consumer records its results: :changes has an item `c` for each
-- mail concerned.
--
-- A request that may have been accepted is kept, with one exception: with `gives_up` = 'first_copy', a mail is sent a
-- second time on purpose. That happens at most once for a mail.
--
-- - `doubts` counts the attempts that the provider may have accepted.
-- - `first_copy_provider` is set if the mail is sent a second time on purpose (`at_least_once`).
-- - `left_out` lists the positions of the recipients who are excluded from the mail.
UPDATE outbox
SET
  {without_request},
  first_copy_provider = coalesce(first_copy_provider, iif(doubts > 0, provider, NULL)),
  -- A mail in doubt keeps its provider, whose response or event may still arrive.
  provider = iif(doubts > 0, coalesce(first_copy_provider, provider), NULL),
  provider_scope = iif(doubts > 0, provider_scope, NULL),
  -- The next request excludes the recipients in `leaves_out`, and those over `max_per_recipient`.
  left_out = (
    SELECT nullif(json_group_array(r.position), '[]')
    FROM outbox_recipients r
    LEFT JOIN outbox_recipient_counts c ON c.outbox_id = r.outbox_id AND c.recipient_hash = r.recipient_hash
    WHERE r.outbox_id = outbox.id
      AND (c.stopped_at IS NOT NULL OR r.position IN (SELECT value FROM json_each(given_up.leaves_out)))
  ),
  -- After a refusal or a first copy, the mail is not batched again.
  goes_alone = max(goes_alone, given_up.was_refused, given_up.is_first_copy)
FROM (
  SELECT
    o.request_id,
    max(c.value ->> 'gives_up' = 'refused') AS was_refused,
    max(c.value ->> 'gives_up' = 'first_copy' AND o.first_copy_provider IS NULL) AS is_first_copy,
    max(c.value ->> 'leaves_out') AS leaves_out
  FROM json_each(:changes) c
  JOIN outbox o ON o.id = c.value ->> 'id'
  -- Only mails that change.sql has just updated count, because a late repetition would find newer requests.
  WHERE o.updated_at = :now AND o.cause = c.value ->> 'cause'
  GROUP BY o.request_id
) AS given_up
WHERE outbox.request_id = given_up.request_id
  AND outbox.settled_at IS NULL
  AND NOT EXISTS (
    SELECT 1
    FROM outbox o
    WHERE o.request_id = given_up.request_id
      AND (({ambiguous_attempts} > 0 AND NOT given_up.is_first_copy) OR o.status IN ('sent', 'unknown', 'processing'))
  )
