-- Reads what is needed to search the provider's list of sent mails for the mails :ids, whose outcome is unknown, for
-- example after a timeout. That search is called a look-up. For each mail it needs:
--
-- - What to look for: any `message_ids` that attempts returned, and the recipient and subject in `request_body`.
-- - When the mail may have been accepted: from `first_at` to `last_at`.
-- - Where to start: the list is read backwards in time, so `cursor` is the message id of a slightly later mail.
--
-- The view `possible_attempts` has the attempts that the provider accepted or may have accepted.
WITH mail AS MATERIALIZED (
  SELECT
    -- {look_up_columns} supplies `id`, `family`, `template`, `template_version`, `revision`, `left_out` and `content`.
    -- Recipient and subject are rebuilt from these if the request was deleted in order to send the mail a second time.
    -- `provider` is whom to ask, `provider_scope` is our account there, and `look_ups` counts the searches so far.
    {look_up_columns}, {look_up_provider} AS provider, o.provider_scope, o.look_ups, o.request_id, o.request_position,
    -- The mail's index in :ids, so that the result has the same order.
    listed.key AS place,
    -- An attempt without a recorded end may have lasted for as long as a Worker may hold a mail (:lease_ms).
    (
      SELECT max(coalesce(a.closed_at, a.planned_at + :lease_ms))
      FROM possible_attempts a
      WHERE a.outbox_id = o.id
    ) AS last_at
  -- Joins each item `listed` of :ids to its mail `o`, and keeps those that still need a look-up.
  FROM {mails_to_look_up}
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
  {look_up_cursor} AS cursor
FROM mail
ORDER BY place
