-- Links newly rendered mails to their provider requests, before the first attempt. This "freezes" a request: every
-- retry sends the same bytes, which freeze_bodies.sql stores.
--
-- Each item of :mails has a mail's `id`, the id of its `request`, and its `position` there, because a batch request has
-- several mails. `is_new` is false if the request was stored earlier. `provider_scope` identifies our account at the
-- provider.
--
-- `left_out` lists the positions of the recipients who are excluded from the mail.
UPDATE outbox
SET
  request_id = new.value ->> 'request', request_position = new.value ->> 'position',
  request_sha256 = new.value ->> 'sha256', request_bytes = new.value ->> 'bytes',
  template_version = new.value ->> 'template_version',
  provider = new.value ->> 'provider', provider_scope = :provider_scope, left_out = new.value ->> 'left_out',
  updated_at = :now,
  -- Unsubscribe links of older releases contain only the mail's id, so they need a database row even after the mail is
  -- deleted. `link_needs_row` is true if the request may have such a link. Otherwise `standalone_request` gets the
  -- start of the request's hash, which shows the deletion job that this exact request needs no row.
  standalone_request = iif(new.value ->> 'link_needs_row', NULL, substr(new.value ->> 'sha256', 1, 8))
FROM json_each(:mails) new
WHERE outbox.id = new.value ->> 'id'
  AND new.value ->> 'is_new'
  -- Link all mails of a request or none. Each must still be locked by this Worker (:token), and have no request yet
  -- (`request_sha256` is NULL).
  AND new.value ->> 'request' NOT IN (
    SELECT m.value ->> 'request'
    FROM json_each(:mails) m
    CROSS JOIN outbox o ON o.id = m.value ->> 'id'
    WHERE o.claim_token IS NOT :token OR o.request_sha256 IS NOT NULL
  )
