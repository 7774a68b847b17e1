-- Discards stored provider requests that cannot be used any more, when a Worker saves its results. A request is stored
-- so that every retry sends the same bytes, which lets the provider recognise it. Once it is discarded, its mails are
-- rendered into a new request, which the provider takes for new mail. So there are three cases:
--
-- - The provider has certainly not accepted the request: it is discarded.
-- - The provider may have accepted it, as after a timeout: it is kept, or the mail could arrive twice.
-- - The same, but the setting `at_least_once` prefers a second copy to a lost mail: it is discarded, and
--   `first_copy_provider` records where the first copy went. A mail that has this set gets no third copy.
--
-- Each item of :changes names a mail, and says in `discards_request` why the Worker wants its request discarded.
-- `discarded` lists those requests, and the final WHERE takes out the ones that must be kept.
WITH discarded AS (
  -- A row for each request. A batch request has several mails, and max() means "for any of them".
  SELECT
    mail.request_id,
    -- The provider refused a batch because of one mail.
    max(change.value ->> 'discards_request' = 'refused') AS was_refused,
    -- The third case: the Worker gives up on the first copy, and has not done so before.
    max(change.value ->> 'discards_request' = 'first_copy' AND mail.first_copy_provider IS NULL) AS wants_second_copy,
    -- The recipients whom the Worker wants to omit next time. They become part of `left_out`.
    max(change.value ->> 'omitted_from_retry') AS omitted_from_retry
  FROM json_each(:changes) change
  JOIN outbox mail ON mail.id = change.value ->> 'id'
  -- Only changes that this transaction has stored in their mails count. If it is repeated after a lost response, a
  -- mail may have moved on to a newer request, which must stay.
  WHERE mail.updated_at = :now AND mail.cause = change.value ->> 'cause'
  GROUP BY mail.request_id
)
UPDATE outbox
SET
  -- {without_request} clears the columns about the request, and replaces an idempotency key that has been used.
  {without_request},
  -- `doubts` counts the mail's attempts that may have been accepted, with this request or an earlier one. While there
  -- are any, news of the first copy may still come, so the mail keeps that copy's provider and our account
  -- (`provider_scope`). With providers A and B:
  --
  --   The discarded request                     doubts   new `first_copy_provider`   new `provider`
  --   was refused by A                          0        NULL                        NULL
  --   timed out at A                            1        A                           A
  --   was the second copy, which B refused      1        still A                     A again
  first_copy_provider = iif(doubts > 0 AND first_copy_provider IS NULL, provider, first_copy_provider),
  provider = iif(doubts > 0, coalesce(first_copy_provider, provider), NULL),
  provider_scope = iif(doubts > 0, provider_scope, NULL),
  -- The recipients whom the next request omits.
  left_out = ({recipients_to_leave_out}),
  -- After a refusal, or for a second copy, the mail is not batched again.
  goes_alone = goes_alone OR was_refused OR wants_second_copy
FROM discarded
WHERE outbox.request_id = discarded.request_id
  -- Mails that have ended are left as they are.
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
