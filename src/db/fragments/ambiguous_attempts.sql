-- Expression: how many attempts to send the current provider request of the mail `o` have an unknown outcome, so that
-- the provider may have accepted it.
--
-- Normally the column `doubts` has that number. But the setting `at_least_once` sends such a mail again with a new
-- request, and sets `first_copy_provider`. `doubts` then covers both requests, so the attempts are counted here.
iif(
  o.first_copy_provider IS NULL, o.doubts,
  (
    SELECT count(*)
    -- This view has the attempts that were, or may have been, accepted.
    FROM possible_attempts attempt
    WHERE attempt.outbox_id = o.id AND attempt.request_id = o.request_id AND attempt.outcome IS NOT 'accepted'
  )
)
