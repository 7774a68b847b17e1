-- Checks the setting `max_per_recipient` again after an app has rescheduled the mail :id to the time :at. For example,
-- the mail may have moved into an hour in which its recipient already gets as many mails as allowed.
--
-- The INSERT works like a procedure call. `outbox_limit_checks` is a view, whose trigger `outbox_limit_checked` counts
-- the mail and stops it for recipients who would get too many.
INSERT INTO outbox_limit_checks (id, family, hashes, replaces, due_at, mails, window_ms, now)
SELECT
  -- {to_recipients} lists the mail's `to` addresses, as hashes. `replaces` is empty, because no other mail is canceled.
  o.id, o.family, {to_recipients}, '[]', j.value ->> 'due_at', j.value ->> 'mails', j.value ->> 'window_ms', :now
FROM outbox o
-- `j` is the limit for this kind of mail: so many `mails` per `window_ms`, counted at the time `due_at`.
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
