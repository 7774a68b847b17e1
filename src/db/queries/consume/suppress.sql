-- Blocks all further mail ('*') to addresses that an SMTP server has refused as nonexistent, as a hard bounce would. It
-- runs when a Worker saves its results.
--
-- Each item `c` of :changes is the result for one mail. Its `bounces` (`one`) are the refused addresses, with
-- `is_unknown` set if the mailbox does not exist. `fact_at` is when the cause of a suppression occurred, and `news_at`
-- is the time of the latest report about it.
INSERT INTO suppressions (recipient_hash, family, reason, created_at, fact_at, news_at, outbox_id)
SELECT one.value ->> 'hash', '*', 'bounced', :now, :now, :now, c.value ->> 'id'
FROM json_each(:changes) c
CROSS JOIN attempts a ON a.id = c.value ->> 'attempt'
CROSS JOIN json_each(c.value -> 'bounces') one
-- This transaction goes on to close the attempt, so repeating it cannot block an address that was unblocked meanwhile.
WHERE a.closed_at IS NULL AND one.value ->> 'is_unknown'
ON CONFLICT (recipient_hash, family) DO UPDATE
SET
  -- An existing suppression becomes permanent and loses its exemptions. An active spam complaint stays its reason.
  reason = iif(lifted_at IS NULL AND reason = 'complained', reason, 'bounced'),
  created_at = iif(lifted_at IS NULL AND until IS NULL, created_at, :now),
  until = NULL, lifted_at = NULL, spares_from = NULL, complained_about = NULL, fact_at = :now, news_at = :now,
  outbox_id = excluded.outbox_id
WHERE coalesce(news_at, 0) < :now
