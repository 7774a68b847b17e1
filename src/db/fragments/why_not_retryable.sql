-- Expression: a code for why the mail `o` cannot be retried, or NULL if it can. It is a dead letter (an unsent
-- mail that waits for an operator), has failed, or was canceled in bulk ('purged').
--
-- A unary plus keeps SQLite from using an index on that column.
coalesce({why_not_owed_to_all}, CASE
  WHEN o.status = 'dead_letter' THEN NULL
  WHEN o.status <> 'failed' AND o.cause <> 'purged' THEN 'not_dead'
  -- Its content, in `letters`, has been deleted.
  WHEN NOT EXISTS (SELECT 1 FROM letters WHERE outbox_id = o.id) THEN 'letter_gone'
  -- The provider may have accepted it after all. Either its outcome was unknown and an operator judged it unsent, or
  -- it is in a "batch in doubt": a request for several mails that may have been accepted, as after a timeout.
  WHEN o.cause = 'verdict_not_sent' OR NOT {is_in_no_batch_in_doubt} THEN 'was_unknown'
  -- That verdict also holds for the resends that had ended before it.
  WHEN EXISTS (
    SELECT 1
    FROM outbox judged
    WHERE judged.first_id = o.first_id AND +judged.cause = 'verdict_not_sent' AND +judged.settled_at >= o.settled_at
      AND o.resend > 0
  ) THEN 'was_unknown'
  -- The app marked another mail as interchangeable with it, by giving both a label such as "digest" (`send_id`). That
  -- mail is waiting or being sent (`relay_at` is set).
  WHEN EXISTS (SELECT 1 FROM outbox WHERE send_id = o.send_id AND relay_at IS NOT NULL) THEN 'already_sent_again'
  -- The app has since submitted what may be a newer version, so a retry could deliver an outdated mail after it.
  WHEN {may_be_replaced} THEN 'maybe_replaced'
END)
