-- Reserves :calls_max rate limit slots for the look-up of each of the mails :ids, unless the first slot is more than
-- :latest_ms away. A look-up queries the provider about a mail whose outcome is `unknown`. With :due_only, only mails
-- whose look-up is due count.
--
-- `pace` holds each rate limit bucket with the time of its next free slot.
INSERT INTO pace (name, next_free_at)
SELECT asked.provider, max(:now, coalesce(p.next_free_at, 0)) + asked.calls * :interval_ms
FROM (
  SELECT min({look_up_provider}) AS provider, count(*) * :calls_max AS calls
  FROM json_each(:ids) j
  JOIN outbox o ON o.id = j.value
  WHERE o.status = 'unknown' AND o.resolved_at IS NULL AND (:due_only = 0 OR coalesce(o.look_up_at, 0) <= :now)
) AS asked
LEFT JOIN pace p ON p.name = asked.provider
WHERE asked.calls > 0
  AND asked.provider IS NOT NULL
  AND :interval_ms > 0
  AND coalesce(p.next_free_at, 0) <= :now + :latest_ms
ON CONFLICT (name) DO UPDATE
SET next_free_at = excluded.next_free_at
