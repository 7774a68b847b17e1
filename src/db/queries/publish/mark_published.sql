-- Marks mails as `enqueued` after the queue has accepted their messages. :reservations has each mail as it was read,
-- and a mail that has changed since is skipped.
--
-- - `doubts` counts the attempts that the provider may have accepted.
-- - `relay_at` is when the relay next checks a mail. It is set only while the mail is waiting or being sent.
UPDATE outbox
SET
  status = 'enqueued', cause = 'published',
  -- A bulk mail that was just `admitted` to the queue has not had this publication counted yet.
  publish_count = publish_count + (r.value ->> 'admitted'),
  next_attempt_at = NULL,
  relay_at = :relay_at + max(0, (r.value ->> 'due_at') - :now),
  updated_at = :now,
  -- If the mail has no events yet, `published_at` stands in for a row in `events`, which saves a write.
  published_at = iif(EXISTS (SELECT 1 FROM events WHERE outbox_id = outbox.id), published_at, :now),
  -- A bulk mail's lateness counts from its rate limit slot.
  kept_until = iif(bulk = 1 AND doubts = 0, max(:now, r.value ->> 'due_at'), kept_until)
FROM json_each(:reservations) r
WHERE outbox.id = r.value ->> 'id'
  AND outbox.status IN ('pending', 'retry')
  AND outbox.publish_count = r.value ->> 'publish_count'
  AND outbox.claim_count = r.value ->> 'claim_count'
  -- A later time means that a consumer has postponed the mail meanwhile, for example for a pause.
  AND coalesce(outbox.next_attempt_at, 0) <= r.value ->> 'due_at'
