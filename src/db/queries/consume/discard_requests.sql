-- Discards stored provider requests that cannot be used any more, when a Worker saves its results. A request is stored
-- so that every retry sends the same bytes. Without it, its mails are rendered again.
--
-- Each item `c` of :changes has a mail's `id`, and the reason in `gives_up`. Two reasons are special:
--
-- - 'refused': the provider refused a batch because of one mail, so each mail is then sent separately.
-- - 'first_copy': the outcome is unknown, and the setting `at_least_once` prefers a duplicate to a lost mail. This
--   happens at most once for a mail, and `first_copy_provider` records who got the first copy.
UPDATE outbox
SET
  -- {without_request} clears the columns about the request, and replaces an idempotency key that has been used.
  {without_request},
  first_copy_provider = coalesce(first_copy_provider, iif(doubts > 0, provider, NULL)),
  -- If an attempt may have been accepted (`doubts`), keep the provider and account: a response or event may still come.
  provider = iif(doubts > 0, coalesce(first_copy_provider, provider), NULL),
  provider_scope = iif(doubts > 0, provider_scope, NULL),
  -- `left_out` lists the positions of the recipients to omit next time: those that the Worker chose
  -- (`omitted_from_retry`), and those who have had too many mails (`stopped_at`).
  left_out = (
    SELECT nullif(json_group_array(r.position), '[]')
    FROM outbox_recipients r
    LEFT JOIN outbox_recipient_counts c ON c.outbox_id = r.outbox_id AND c.recipient_hash = r.recipient_hash
    WHERE r.outbox_id = outbox.id
      AND (c.stopped_at IS NOT NULL OR r.position IN (SELECT value FROM json_each(discarded.omitted_from_retry)))
  ),
  -- After a refusal or a first copy, the mail is not batched again.
  goes_alone = max(goes_alone, discarded.was_refused, discarded.is_first_copy)
FROM (
  SELECT
    o.request_id,
    max(c.value ->> 'gives_up' = 'refused') AS was_refused,
    max(c.value ->> 'gives_up' = 'first_copy' AND o.first_copy_provider IS NULL) AS is_first_copy,
    max(c.value ->> 'omitted_from_retry') AS omitted_from_retry
  FROM json_each(:changes) c
  JOIN outbox o ON o.id = c.value ->> 'id'
  -- Only mails that change.sql has just updated count, because a late repetition would find newer requests.
  WHERE o.updated_at = :now AND o.cause = c.value ->> 'cause'
  GROUP BY o.request_id
) AS discarded
WHERE outbox.request_id = discarded.request_id
  AND outbox.settled_at IS NULL
  -- Keep a request that is being sent or may have been accepted. Only 'first_copy' overrides an uncertain attempt.
  AND NOT EXISTS (
    SELECT 1
    FROM outbox o
    WHERE o.request_id = discarded.request_id
      -- {ambiguous_attempts} counts the attempts with the mail's current request that may have been accepted.
      AND (({ambiguous_attempts} > 0 AND NOT discarded.is_first_copy) OR o.status IN ('sent', 'unknown', 'processing'))
  )
