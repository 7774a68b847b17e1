-- Applies max_per_recipient anew to a mail that has just been moved. :limits has the limit of each family with one.
INSERT INTO outbox_limit_checks (id, family, hashes, replaces, due_at, mails, window_ms, now)
SELECT o.id, o.family, {people_of_mail},
  '[]', j.value ->> 'due_at', j.value ->> 'mails', j.value ->> 'window_ms', :now
FROM outbox o CROSS JOIN json_each(:limits) j ON j.key = o.family
WHERE o.id = :id AND o.not_before = :at AND o.updated_at = :now AND o.status IN ('pending', 'enqueued', 'retry')
  AND o.request_sha256 IS NULL AND o.doubts = 0
