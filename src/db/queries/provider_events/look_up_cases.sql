-- Reads what is needed to search the provider's list of sent mails for the mails :ids, whose outcome is unknown, for
-- example after a timeout. That search is called a look-up. For each mail it needs:
--
-- - What to look for: the stored request, and any `message_ids` that attempts returned.
-- - When the mail may have been accepted: from `first_at` to `last_at`.
-- - Where to start: the list is read backwards in time, so `cursor` is the message id of a slightly later mail.
--
-- The view `possible_attempts` has the attempts that the provider accepted or may have accepted.
WITH mail AS MATERIALIZED (
  SELECT
    -- {look_up_columns} is the mail's id and template columns, plus its `content` if it was sent twice, because the
    -- first copy's request is then gone. {look_up_provider} is the name of the provider to query about the mail `o`.
    {look_up_columns}, {look_up_provider} AS provider, o.provider_scope, o.look_ups, o.request_id, o.request_position,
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
  -- The cursor: a mail of the same provider account (`provider_scope`) that was certainly accepted after this one.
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
      -- Skip a message id that an operator entered, which may be mistyped.
      AND candidate.cause <> 'verdict_sent'
      AND candidate.provider = mail.provider
      AND candidate.provider_scope = mail.provider_scope
      -- Even its first attempt must be later, because a retry can return the id of a mail accepted long before.
      AND (SELECT min(attempt.opened_at) FROM attempts attempt WHERE attempt.outbox_id = candidate.id)
        > :call_ms + mail.last_at
    ORDER BY candidate.settled_at
    LIMIT 1
  ) AS cursor
FROM mail
ORDER BY place
