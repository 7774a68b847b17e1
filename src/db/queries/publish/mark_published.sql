-- Marks mails as `enqueued` after the queue has accepted their messages. Each item `queued` of :mails describes a
-- mail as it was before that, with the time at which its message is due (`due_at`).
--
-- A Worker may receive the message before this statement runs, and its result must not be overwritten. So a mail is
-- skipped if it has since been picked up (`claim_count`) or queued again (`publish_count`).
UPDATE outbox
SET
  status = 'enqueued', cause = 'published',
  -- Bulk mail, such as a newsletter, is counted here when it is admitted to the queue. Other mail is already counted.
  publish_count = publish_count + iif(queued.value ->> 'is_bulk_admission', 1, 0),
  next_attempt_at = NULL,
  -- At `relay_at` the mail is queued again, in case this message is lost. A delayed message gets that much longer.
  relay_at = :relay_at + max(0, (queued.value ->> 'due_at') - :now),
  updated_at = :now,
  -- The mail's history must show this step. If it has stored events, a trigger adds one. Otherwise it is cheaper to set
  -- `published_at`: the trigger then writes nothing, and a view derives the event from that time.
  published_at = iif(EXISTS (SELECT 1 FROM events WHERE outbox_id = outbox.id), published_at, :now),
  -- Bulk mail waits for the rate limit on purpose, so monitoring measures its delay only from `kept_until`, the end of
  -- that wait. A mail with attempts that the provider may have accepted (`doubts`) is monitored all along.
  kept_until = iif(bulk = 1 AND doubts = 0, max(:now, queued.value ->> 'due_at'), kept_until)
FROM json_each(:mails) queued
WHERE outbox.id = queued.value ->> 'id'
  AND outbox.status IN ('pending', 'retry')
  AND outbox.publish_count = queued.value ->> 'publish_count'
  AND outbox.claim_count = queued.value ->> 'claim_count'
  -- A later time means that a Worker has postponed the mail meanwhile, for example for a pause.
  AND coalesce(outbox.next_attempt_at, 0) <= queued.value ->> 'due_at'
