-- Applies `max_per_recipient` to the newly recorded mails in :limited, in order. A mail over the limit is suppressed or
-- loses some recipients. An insert into the view `outbox_limit_checks` runs the trigger `outbox_limit_checked`, which
-- applies the limit. A duplicate intent got no row in `outbox`, so the join drops it.
--
-- - `doubts` counts the attempts that the provider may have accepted.
-- - `request_id` differs from `idempotency_key` only for a mail in a batch request.
INSERT INTO outbox_limit_checks (id, family, hashes, replaces, due_at, mails, window_ms, now)
WITH revised AS MATERIALIZED ({revisions})
SELECT
  o.id, o.family, {to_recipients},
  -- The lower revisions that this mail is certain to cancel do not count against it.
  (
    SELECT json_group_array(waiting.id)
    FROM revised own
    JOIN revised earlier ON earlier.fact = own.fact AND earlier.revision < own.revision
    CROSS JOIN outbox waiting ON waiting.id = earlier.id
    WHERE own.id = o.id
      AND waiting.status IN ('pending', 'enqueued', 'retry')
      AND waiting.doubts = 0
      AND coalesce(waiting.request_id = waiting.idempotency_key, 1)
  ),
  j.value ->> 'due_at', j.value ->> 'mails', j.value ->> 'window_ms', :now
FROM json_each(:limited) j
CROSS JOIN outbox o ON o.id = j.value ->> 'id'
WHERE o.status = 'pending'
  -- A repeated transaction counts no mail twice.
  AND NOT EXISTS (SELECT 1 FROM outbox_recipient_counts c WHERE c.outbox_id = o.id)
ORDER BY j.key
