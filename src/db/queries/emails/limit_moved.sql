-- Applies `max_per_recipient` again to a mail that reschedule.sql has just moved to the time :at. :limits maps families
-- to their limits. An insert into the view `outbox_limit_checks` runs the trigger `outbox_limit_checked`, which applies
-- the limit.
--
-- - `doubts` counts the attempts that the provider may have accepted.
-- - `request_sha256` is NULL until the mail's provider request is frozen (stored for all attempts).
INSERT INTO outbox_limit_checks (id, family, hashes, replaces, due_at, mails, window_ms, now)
SELECT
  o.id, o.family, {to_recipients}, '[]', j.value ->> 'due_at', j.value ->> 'mails', j.value ->> 'window_ms', :now
FROM outbox o
CROSS JOIN json_each(:limits) j ON j.key = o.family
WHERE o.id = :id
  AND o.not_before = :at
  AND o.updated_at = :now
  AND o.status IN ('pending', 'enqueued', 'retry')
  AND o.request_sha256 IS NULL
  AND o.doubts = 0
