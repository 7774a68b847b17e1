-- Discards stored provider requests that cannot be used any more, when a Worker saves its results. A request is stored
-- so that every retry sends the same bytes. Without it, its mails are rendered again.
--
-- Each `change` names a mail, and gives the reason in `discards_request`.
WITH discarded AS (
  -- A row for each request. A batch request has several mails, and max() means "for any of them".
  SELECT
    mail.request_id,
    -- The provider refused a batch because of one mail.
    max(change.value ->> 'discards_request' = 'refused') AS was_refused,
    -- The outcome is unknown, and the setting `at_least_once` prefers a second copy to a lost mail, but never a third.
    max(change.value ->> 'discards_request' = 'first_copy' AND mail.first_copy_provider IS NULL) AS wants_second_copy,
    -- The Worker's list of recipients to omit, if a change has one.
    max(change.value ->> 'omitted_from_retry') AS omitted_from_retry
  FROM json_each(:changes) change
  JOIN outbox mail ON mail.id = change.value ->> 'id'
  -- Only mails that change.sql has just updated count, because a late repetition would find newer requests.
  WHERE mail.updated_at = :now AND mail.cause = change.value ->> 'cause'
  GROUP BY mail.request_id
)
UPDATE outbox
SET
  -- {without_request} clears the columns about the request, and replaces an idempotency key that has been used.
  {without_request},
  -- `doubts` counts the mail's attempts that may have been accepted, with this request or an earlier one.
  -- - With none, the mail is no longer tied to a provider, or to our account there (`provider_scope`).
  -- - Otherwise it keeps both, because a response or event may still come. For example, after a timeout at SES, both
  --   `first_copy_provider` and `provider` are SES. They are again if a later request for Resend is discarded.
  first_copy_provider = iif(doubts > 0 AND first_copy_provider IS NULL, provider, first_copy_provider),
  provider = iif(doubts > 0, coalesce(first_copy_provider, provider), NULL),
  provider_scope = iif(doubts > 0, provider_scope, NULL),
  -- The recipients whom the next request omits.
  left_out = ({recipients_to_leave_out}),
  -- After a refusal, or for a second copy, the mail is not batched again.
  goes_alone = goes_alone OR was_refused OR wants_second_copy
FROM discarded
WHERE outbox.request_id = discarded.request_id
  AND outbox.settled_at IS NULL
  -- Keep the request if any of its mails `o` still needs it.
  AND NOT EXISTS (
    SELECT 1
    FROM outbox o
    WHERE o.request_id = discarded.request_id
      AND (
        -- An attempt with this request may have been accepted, and no second copy is wanted.
        ({ambiguous_attempts} > 0 AND NOT discarded.wants_second_copy)
        -- The mail was sent, may have been, or is being sent.
        OR o.status IN ('sent', 'unknown', 'processing')
      )
  )
