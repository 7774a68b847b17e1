-- Blocks all further mail ('*') to addresses that an SMTP server has refused as nonexistent, as a hard bounce would. It
-- runs when a Worker saves its results.
--
-- Example: the server refuses Ann with "no such user", and Bob with "mailbox full". The mail's result `c` lists both in
-- `bounces`, but only Ann has `is_unknown` set, so only she is blocked.
INSERT INTO suppressions (recipient_hash, family, reason, created_at, fact_at, news_at, outbox_id)
-- The block's creation, its cause (`fact_at`) and the latest report about it (`news_at`) are all dated now.
SELECT bounce.value ->> 'hash', '*', 'bounced', :now, :now, :now, c.value ->> 'id'
FROM json_each(:changes) c
CROSS JOIN attempts a ON a.id = c.value ->> 'attempt'
CROSS JOIN json_each(c.value -> 'bounces') bounce
-- Only an unfinished attempt counts, and this transaction later sets its `closed_at`. So if the transaction is
-- repeated, it does not block an address again that was unblocked meanwhile.
WHERE a.closed_at IS NULL AND bounce.value ->> 'is_unknown'
ON CONFLICT (recipient_hash, family) DO UPDATE
SET
  -- An existing suppression becomes permanent, and loses its exemption for mail that the person asks for
  -- (`spares_from`, `complained_about`). If it is an active spam complaint, it keeps that reason.
  reason = iif(lifted_at IS NULL AND reason = 'complained', reason, 'bounced'),
  created_at = iif(lifted_at IS NULL AND until IS NULL, created_at, :now),
  until = NULL, lifted_at = NULL, spares_from = NULL, complained_about = NULL, fact_at = :now, news_at = :now,
  outbox_id = excluded.outbox_id
-- Leave the suppression alone if it already reflects a report that is at least as recent.
WHERE coalesce(news_at, 0) < :now
