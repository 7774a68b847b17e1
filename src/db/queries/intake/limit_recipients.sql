-- Applies max_per_recipient to the new mails, in their order: pending -> suppressed, or some recipients are left out.
-- A duplicate finds no row with its id, and a second run finds the counts of the first. A correction may take the
-- place of a lower revision that it is certain to cancel.
INSERT INTO outbox_limit_checks (id, family, hashes, replaces, due_at, mails, window_ms, now)
WITH revised AS MATERIALIZED ({revisions})
SELECT o.id, o.family, {people_of_mail},
  (SELECT json_group_array(waiting.id)
    FROM revised own JOIN revised earlier ON earlier.fact = own.fact AND earlier.revision < own.revision
      CROSS JOIN outbox waiting ON waiting.id = earlier.id
    WHERE own.id = o.id AND waiting.status IN ('pending', 'enqueued', 'retry') AND waiting.doubts = 0
      AND coalesce(waiting.request_id = waiting.idempotency_key, 1)),
  j.value ->> 'due_at', j.value ->> 'mails', j.value ->> 'window_ms', :now
FROM json_each(:limited) j CROSS JOIN outbox o ON o.id = j.value ->> 'id'
WHERE o.status = 'pending'
  AND NOT EXISTS (SELECT 1 FROM outbox_recipient_counts c WHERE c.outbox_id = o.id)
ORDER BY j.key
