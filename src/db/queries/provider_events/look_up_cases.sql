-- Reads what is needed to look up the mails :ids: their stored requests, and the period from `first_at` to `last_at` in
-- which they may have been accepted. A look-up queries the provider about a mail whose outcome is `unknown`. With
-- :due_only, only mails whose look-up is due count.
WITH asked AS MATERIALIZED (
  SELECT
    {sent_twice}, {look_up_provider} AS provider, o.provider_scope, o.look_ups, o.request_id, o.request_position,
    j.key AS place,
    -- An attempt that was never closed may have lasted until its claim expired (:lease_ms).
    (
      SELECT max(coalesce(a.closed_at, a.planned_at + :lease_ms))
      FROM possible_attempts a
      WHERE a.outbox_id = o.id
    ) AS last_at
  FROM json_each(:ids) j
  JOIN outbox o ON o.id = j.value
  WHERE o.status = 'unknown' AND o.resolved_at IS NULL AND (:due_only = 0 OR coalesce(o.look_up_at, 0) <= :now)
)
SELECT
  id, family, template, template_version, revision, left_out, content, provider, look_ups, last_at,
  (SELECT min(a.opened_at) FROM possible_attempts a WHERE a.outbox_id = asked.id) AS first_at,
  (
    SELECT json_group_array(DISTINCT a.provider_message_id) FILTER (WHERE a.provider_message_id IS NOT NULL)
    FROM possible_attempts a
    WHERE a.outbox_id = asked.id
  ) AS message_ids,
  (SELECT r.body FROM provider_requests r WHERE r.id = asked.request_id) AS request_body,
  (
    SELECT iif(r.mails = 1, 0, asked.request_position)
    FROM provider_requests r
    WHERE r.id = asked.request_id
  ) AS request_position,
  -- The cursor from which the provider's list is read backwards: a mail of the same account that was first attempted
  -- more than :call_ms after this mail's last attempt. A later `settled_at` is not enough, because a repeated request
  -- returns the id of an old mail. Ids that operators entered may be mistyped, so they are skipped.
  (
    SELECT c.provider_message_id
    FROM (
      SELECT s.*
      FROM outbox s
      WHERE s.settled_at > :call_ms + asked.last_at AND s.pruned_at IS NULL
      ORDER BY s.settled_at
      LIMIT :cursor_rows_max
    ) c
    WHERE c.status = 'sent'
      AND c.cause <> 'verdict_sent'
      AND c.provider = asked.provider
      AND c.provider_scope = asked.provider_scope
      AND (SELECT min(f.opened_at) FROM attempts f WHERE f.outbox_id = c.id) > :call_ms + asked.last_at
    ORDER BY c.settled_at
    LIMIT 1
  ) AS cursor
FROM asked
ORDER BY place
