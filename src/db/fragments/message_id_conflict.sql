-- Assignments for an UPDATE of `outbox`, for a mail that the provider accepted under another mail's message id. The
-- mail becomes `unknown`: an operator must decide whether it was sent.
--
-- {stop_sending} clears any Worker's lock on the mail, and the times at which it would be sent or queued.
status = 'unknown', cause = 'message_id_conflict', last_error = 'message_id_conflict',
-- Clear the traces of an earlier outcome.
settled_at = NULL, pruned_at = NULL, dead_class = NULL,
{stop_sending}, updated_at = :now
