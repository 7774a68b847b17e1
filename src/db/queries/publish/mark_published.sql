-- Marks mails as `enqueued` after the queue has accepted their messages. Each item `r` of :reservations describes a
-- mail as it was before that, with the time at which its message is due (`due_at`).
--
-- A Worker may receive the message before this statement runs, and its result must not be overwritten. So a mail is
-- skipped if it has since been picked up (`claim_count`) or queued again (`publish_count`).
UPDATE outbox
SET
  status = 'enqueued', cause = 'published',
  -- Most mails have their count raised before they are queued (`admitted` = 0). For newly admitted bulk mail, such as a
  -- newsletter, nothing is written beforehand, so its count is raised here (`admitted` = 1).
  publish_count = publish_count + (r.value ->> 'admitted'),
  next_attempt_at = NULL,
  -- At `relay_at` the mail is queued again, in case this message is lost. A delayed message gets that much longer.
  relay_at = :relay_at + max(0, (r.value ->> 'due_at') - :now),
  updated_at = :now,
  -- A trigger logs each change of status in `events`, unless `published_at` changes too. If the mail has no stored
  -- events yet, that write is saved: a view derives this event from `published_at`.
  published_at = iif(EXISTS (SELECT 1 FROM events WHERE outbox_id = outbox.id), published_at, :now),
  -- Bulk mail waits for the rate limit on purpose, so monitoring measures its delay only from `kept_until`, the end of
  -- that wait. A mail with attempts that the provider may have accepted (`doubts`) is monitored all along.
  kept_until = iif(bulk = 1 AND doubts = 0, max(:now, r.value ->> 'due_at'), kept_until)
FROM json_each(:reservations) r
WHERE outbox.id = r.value ->> 'id'
  AND outbox.status IN ('pending', 'retry')
  AND outbox.publish_count = r.value ->> 'publish_count'
  AND outbox.claim_count = r.value ->> 'claim_count'
  -- A later time means that a Worker has postponed the mail meanwhile, for example for a pause.
  AND coalesce(outbox.next_attempt_at, 0) <= r.value ->> 'due_at'
