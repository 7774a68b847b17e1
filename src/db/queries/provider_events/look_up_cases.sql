-- Prepares a look-up: a search of the provider's list of sent mails for the mails :ids, whose outcome is unknown, for
-- example after a timeout. It reads each mail's stored request, to compare with, and the period from `first_at` to
-- `last_at` in which it may have been accepted. With :due_only, mails whose next look-up is not due are skipped.
--
-- `possible_attempts` are the attempts that the provider accepted or may have accepted.
WITH mail AS MATERIALIZED (
  SELECT
    -- {sent_twice} is the mail's id and template columns, plus its `content` if it was sent twice, because the first
    -- copy's request is then gone.
    -- {look_up_provider} is the name of the provider to query about the mail `o`.
    {sent_twice}, {look_up_provider} AS provider, o.provider_scope, o.look_ups, o.request_id, o.request_position,
    j.key AS place,
    -- An attempt without a recorded end may have lasted for as long as a Worker may hold a mail (:lease_ms).
    (
      SELECT max(coalesce(a.closed_at, a.planned_at + :lease_ms))
      FROM possible_attempts a
      WHERE a.outbox_id = o.id
    ) AS last_at
  -- {mails_to_look_up} is the FROM and WHERE that find those of :ids (`j`) whose mail `o` still needs a look-up.
  {mails_to_look_up}
)
SELECT
  id, family, template, template_version, revision, left_out, content, provider, look_ups, last_at,
  (SELECT min(a.opened_at) FROM possible_attempts a WHERE a.outbox_id = mail.id) AS first_at,
  (
    SELECT json_group_array(DISTINCT a.provider_message_id) FILTER (WHERE a.provider_message_id IS NOT NULL)
    FROM possible_attempts a
    WHERE a.outbox_id = mail.id
  ) AS message_ids,
  (SELECT r.body FROM provider_requests r WHERE r.id = mail.request_id) AS request_body,
  (
    -- The mail's index within the request, which may be a batch of several.
    SELECT iif(r.mails = 1, 0, mail.request_position)
    FROM provider_requests r
    WHERE r.id = mail.request_id
  ) AS request_position,
  -- The cursor from which the provider's list is read backwards: a mail of the same account that was first attempted
  -- more than :call_ms after this mail's last attempt. A later `settled_at` is not enough, because a repeated request
  -- returns the id of an old mail. Ids that operators entered may be mistyped, so they are skipped.
  (
    SELECT candidate.provider_message_id
    FROM (
      -- The candidates: the next mails that finished. :call_ms allows for the duration of a call.
      SELECT later.*
      FROM outbox later
      WHERE later.settled_at > :call_ms + mail.last_at AND later.pruned_at IS NULL
      ORDER BY later.settled_at
      LIMIT :cursor_rows_max
    ) candidate
    WHERE candidate.status = 'sent'
      AND candidate.cause <> 'verdict_sent'
      AND candidate.provider = mail.provider
      AND candidate.provider_scope = mail.provider_scope
      AND (SELECT min(attempt.opened_at) FROM attempts attempt WHERE attempt.outbox_id = candidate.id)
        > :call_ms + mail.last_at
    ORDER BY candidate.settled_at
    LIMIT 1
  ) AS cursor
FROM mail
ORDER BY place
