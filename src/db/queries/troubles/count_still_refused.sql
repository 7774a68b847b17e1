-- Counts, for the alarm :code that has just ended, the mails that were refused since :since, and not accepted later.
UPDATE outbox_ended_alarms
SET missing = (
  SELECT count(*) FROM outbox_refused_mails refused INDEXED BY outbox_refused_failures
  WHERE kind > 0 AND last_at >= :since AND NOT {is_refusal_repeated}
)
WHERE until = :until AND code = :code
