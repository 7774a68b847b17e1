-- Expression: the message id at which to start searching a provider's list of sent mails for `mail`, whose outcome is
-- unknown, as after a timeout. NULL means that the search starts at the top.
--
-- The list is newest first, so on a busy account `mail` may be many pages down. The search can skip those pages by
-- starting at another mail of the same account (`provider_scope`) that was accepted shortly after it. That mail must
-- certainly be the later one, or the search would skip `mail` too.
--
-- If `mail` was accepted, it was by `:call_ms + mail.last_at`: the end of its last unclear attempt, plus the time for
-- which the provider may have gone on working on it.
(
  SELECT candidate.provider_message_id
  FROM (
    -- The candidates are the first mails that finished (`settled_at`) after that time.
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
