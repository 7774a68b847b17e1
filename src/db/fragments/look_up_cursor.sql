-- Expression: the message id at which to start searching a provider's list of sent mails for `mail`, or NULL. The list
-- is read backwards in time, so this is a mail of the same account (`provider_scope`) that was certainly accepted
-- later. `mail.last_at` is the end of the last attempt that may have been accepted.
(
  SELECT candidate.provider_message_id
  FROM (
    -- The candidates: the next mails that finished. :call_ms allows for the duration of a call.
    SELECT later.*
    FROM outbox later
    WHERE later.settled_at > :call_ms + mail.last_at AND later.pruned_at IS NULL
    ORDER BY later.settled_at
    LIMIT :cursor_rows_max
  ) candidate
  WHERE candidate.status = 'sent'
    -- Skip a message id that an operator entered, which may be mistyped.
    AND candidate.cause <> 'verdict_sent'
    AND candidate.provider = mail.provider
    AND candidate.provider_scope = mail.provider_scope
    -- Even its first attempt must be later, because a retry can return the id of a mail accepted long before.
    AND (SELECT min(attempt.opened_at) FROM attempts attempt WHERE attempt.outbox_id = candidate.id)
      > :call_ms + mail.last_at
  ORDER BY candidate.settled_at
  LIMIT 1
)
