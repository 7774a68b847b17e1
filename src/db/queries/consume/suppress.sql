-- Suppresses addresses that an SMTP server has refused as nonexistent, as a hard bounce would. The family '*' makes the
-- suppression stop every kind of mail. This runs when a Worker saves the results of its attempts (:changes).
--
-- Example: the server refuses Ann with "no such user", and Bob with "mailbox full". The mail's result `c` lists both in
-- `bounces`, but only Ann has `is_unknown` set, so only she is suppressed.
INSERT INTO suppressions (recipient_hash, family, reason, created_at, fact_at, news_at, outbox_id)
-- The refusal is both the cause of the suppression (`fact_at`) and the latest report about it (`news_at`).
SELECT bounce.value ->> 'hash', '*', 'bounced', :now, :now, :now, c.value ->> 'id'
FROM json_each(:changes) c
CROSS JOIN attempts a ON a.id = c.value ->> 'attempt'
CROSS JOIN json_each(c.value -> 'bounces') bounce
-- A later statement of this transaction closes the attempt. If the transaction is repeated after a lost response, it
-- therefore does not restore a suppression that was lifted meanwhile.
WHERE a.closed_at IS NULL AND bounce.value ->> 'is_unknown'
ON CONFLICT (recipient_hash, family) DO UPDATE
SET
  -- The address already has a suppression, which may be temporary (`until`) or lifted. It becomes permanent and active.
  -- If it is an active spam complaint, it keeps that reason.
  reason = iif(lifted_at IS NULL AND reason = 'complained', reason, 'bounced'),
  -- It keeps its date only if it stopped all mail for good already.
  created_at = iif(lifted_at IS NULL AND until IS NULL AND spares_from IS NULL, created_at, :now),
  -- After a mere complaint, `spares_from` lets through mail that the person asks for, such as a password reset. An
  -- address that does not exist cannot receive that either.
  until = NULL, lifted_at = NULL, spares_from = NULL, fact_at = :now, news_at = :now,
  complained_about = iif(lifted_at IS NULL, complained_about, NULL),
  outbox_id = excluded.outbox_id
-- Leave the suppression alone if it already reflects a report that is at least as recent.
WHERE coalesce(news_at, 0) < :now
