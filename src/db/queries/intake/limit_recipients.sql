-- Enforces the setting `max_per_recipient`, such as "3 password resets per address and hour", on mails that were just
-- inserted.
--
-- The INSERT works like a procedure call for each mail. `outbox_limit_checks` is a view whose trigger counts the mail,
-- and suppresses it or drops the recipients who are over the limit. It takes a trigger because each mail of a request
-- must see what became of those before it.
--
-- Each item `j` of :limited has a mail's `id`, its sending time `due_at`, and its limit of `mails` per `window_ms`. A
-- duplicate was not inserted into `outbox`, so the join drops it.
INSERT INTO outbox_limit_checks (id, family, hashes, replaces, due_at, mails, window_ms, now)
-- An app corrects a mail by submitting a higher revision. {revisions} lists the stored revisions for this request;
-- those of the same mail have the same `key_group`.
WITH revised AS MATERIALIZED ({revisions})
SELECT
  -- {to_recipients} is a JSON list of the hashes of the mail's `to` addresses.
  o.id, o.family, {to_recipients},
  -- `replaces` lists the lower revisions that this mail is certain to cancel. They do not count against it: with a
  -- limit of 1, a waiting mail would otherwise block its own correction.
  (
    SELECT json_group_array(waiting.id)
    FROM revised correction
    JOIN revised earlier ON earlier.key_group = correction.key_group AND earlier.revision < correction.revision
    CROSS JOIN outbox waiting ON waiting.id = earlier.id
    WHERE correction.id = o.id
      AND waiting.status IN ('pending', 'enqueued', 'retry')
      -- A mail may be past canceling if the provider may have accepted an attempt (`doubts` counts those).
      AND waiting.doubts = 0
      -- The same goes for a mail in a batch. So it must have no provider request yet, or one under its own key.
      AND (waiting.request_id IS NULL OR waiting.request_id = waiting.idempotency_key)
  ) AS replaces,
  j.value ->> 'due_at', j.value ->> 'mails', j.value ->> 'window_ms', :now
FROM json_each(:limited) j
CROSS JOIN outbox o ON o.id = j.value ->> 'id'
WHERE o.status = 'pending'
  -- A repeated transaction counts no mail twice.
  AND NOT EXISTS (SELECT 1 FROM outbox_recipient_counts WHERE outbox_id = o.id)
-- Check the mails in the order of :limited.
ORDER BY j.key
