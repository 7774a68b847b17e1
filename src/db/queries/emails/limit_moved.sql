-- Checks the setting `max_per_recipient` again after an app has rescheduled the mail :id to the time :at.
-- `outbox_limit_checks` is a view: inserting into it runs the trigger `outbox_limit_checked`, which counts the mail and
-- stops it for recipients who would get too many.
--
-- :limits maps each family (kind of mail) to its limit of `mails` per `window_ms`, counted at the time `due_at`.
-- `replaces` is empty, because rescheduling cancels no other mail.
--
-- {to_recipients} is a JSON list of the hashes of the mail's `to` addresses.
INSERT INTO outbox_limit_checks (id, family, hashes, replaces, due_at, mails, window_ms, now)
SELECT
  o.id, o.family, {to_recipients}, '[]', j.value ->> 'due_at', j.value ->> 'mails', j.value ->> 'window_ms', :now
FROM outbox o
CROSS JOIN json_each(:limits) j ON j.key = o.family
WHERE o.id = :id
  -- Only if reschedule.sql, earlier in this transaction, did move the mail.
  AND o.not_before = :at
  AND o.updated_at = :now
  -- Only a mail that can safely be stopped: it is waiting, has not been rendered into a provider request
  -- (`request_sha256`), and has no attempt that the provider may have accepted (`doubts`).
  AND o.status IN ('pending', 'enqueued', 'retry')
  AND o.request_sha256 IS NULL
  AND o.doubts = 0
