-- Reads the states of the mails :ids, from which a Worker decides to acknowledge or retry their queue messages. For
-- each mail, the Worker needs to know:
--
-- - Whether it is claimed (locked for sending), by this Worker (:token) or another, and until when.
-- - When it is due.
-- - Whether it must run in isolation (`is_poison`), because a Worker may have crashed on it.
--
-- The signs of such a crash are a claim that expired without a result, or the mark `suspect`.
WITH requests (id, claim_expires_at, due_at, is_poison) AS MATERIALIZED (
  -- A batch request is sent as a whole: it is due when all its unfinished mails are, and isolated if one has to be.
  SELECT
    m.request_id, max(m.claim_expires_at),
    -- The inner max() is one mail's due time, and the outer one is the latest in the request.
    max(max(coalesce(m.next_attempt_at, 0), coalesce(m.not_before, 0))),
    max(m.suspect = 1 OR coalesce(m.claim_expires_at <= :now, 0))
  FROM outbox m
  -- Only unfinished mails have `relay_at`.
  WHERE m.relay_at IS NOT NULL
    AND m.request_id IN (
      SELECT o.request_id
      FROM json_each(:ids) j
      JOIN outbox o ON o.id = j.value
      WHERE o.request_id IS NOT NULL
    )
  GROUP BY m.request_id
)
SELECT
  o.id, o.status, o.cause, o.updated_at, o.provider_message_id, o.request_id, o.claim_token IS :token AS is_ours,
  -- `first_copy_provider` is set if the mail is deliberately sent twice, because its first outcome was unknown.
  o.status = 'sent' AND o.first_copy_provider IS NOT NULL AS is_sent_twice,
  -- The later of the two times, or whichever is set: max() is NULL if either argument is.
  coalesce(max(o.claim_expires_at, r.claim_expires_at), o.claim_expires_at, r.claim_expires_at) AS claim_expires_at,
  max(coalesce(o.next_attempt_at, 0), coalesce(o.not_before, 0), coalesce(r.due_at, 0)) AS due_at,
  o.suspect = 1 OR coalesce(o.claim_expires_at <= :now, 0) OR coalesce(r.is_poison, 0) AS is_poison
FROM outbox o
LEFT JOIN requests r ON r.id = o.request_id
WHERE o.id IN (SELECT value FROM json_each(:ids))
ORDER BY o.id
