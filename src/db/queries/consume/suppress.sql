-- Suppresses, for all families ('*'), the recipients that an SMTP server refused as nonexistent (`is_unknown`), as a
-- permanent bounce would. This statement runs when the consumer records its results: :changes has an item `c` for each
-- mail concerned. `fact_at` and `news_at` are the times of the suppression's cause and of its latest provider event.
INSERT INTO suppressions (recipient_hash, family, reason, created_at, fact_at, news_at, outbox_id)
SELECT one.value ->> 'hash', '*', 'bounced', :now, :now, :now, c.value ->> 'id'
FROM json_each(:changes) c
CROSS JOIN attempts a ON a.id = c.value ->> 'attempt'
CROSS JOIN json_each(c.value -> 'bounces') one
-- The attempt is closed later in this transaction, so a repetition cannot undo an operator's lift.
WHERE a.closed_at IS NULL AND one.value ->> 'is_unknown'
ON CONFLICT (recipient_hash, family) DO UPDATE
SET
  reason = iif(lifted_at IS NULL AND reason = 'complained', reason, 'bounced'),
  created_at = iif(lifted_at IS NULL AND until IS NULL, created_at, :now),
  until = NULL, lifted_at = NULL, spares_from = NULL, complained_about = NULL, fact_at = :now, news_at = :now,
  outbox_id = excluded.outbox_id
WHERE coalesce(news_at, 0) < :now
