-- Condition: a purge (an operator's cancellation of many mails) may cancel the mail `o`. A mail that is being sent or
-- may have gone out must not be reported as canceled.
(
  status IN ('pending', 'enqueued', 'retry', 'dead_letter')
  -- `doubts` counts the attempts that the provider may have accepted.
  AND doubts = 0
  -- {is_in_no_batch_in_doubt} is true unless the mail is in a batch request that the provider may have accepted.
  AND {is_in_no_batch_in_doubt}
)
