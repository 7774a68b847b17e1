-- pending, retry -> enqueued, for mails that have not changed since they were read. A mail that is due later than was
-- read is skipped: its queue message has found it paused meanwhile. An admitted bulk mail counts as owed from its slot
-- on. If nothing has happened since the recording, published_at takes the place of a row in `events`.
UPDATE outbox SET
  status = 'enqueued', cause = 'published', publish_count = publish_count + (r.value ->> 'admitted'),
  next_attempt_at = NULL, relay_at = :relay_at + max(0, (r.value ->> 'due_at') - :now), updated_at = :now,
  published_at = iif(EXISTS (SELECT 1 FROM events WHERE outbox_id = outbox.id), published_at, :now),
  kept_until = iif(bulk = 1 AND doubts = 0, max(:now, r.value ->> 'due_at'), kept_until)
FROM json_each(:reservations) r
WHERE outbox.id = r.value ->> 'id' AND outbox.status IN ('pending', 'retry')
  AND outbox.publish_count = r.value ->> 'publish_count' AND outbox.claim_count = r.value ->> 'claim_count'
  AND coalesce(outbox.next_attempt_at, 0) <= r.value ->> 'due_at'
