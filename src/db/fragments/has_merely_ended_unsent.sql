-- Condition: the mail `o` has ended unsent, and was neither called off nor sent again. A restore drops it if its backup
-- lacks it: without its content no retry or undo could send it, so its app must be able to submit it again.
(
  (o.status IN ('failed', 'expired', 'suppressed') OR o.cause = 'purged')
  AND o.called_off_at IS NULL AND o.first_id IS NULL
)
