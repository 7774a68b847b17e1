-- Every retry of a mail must send the provider the same bytes. So before the first attempt, freeze_bodies.sql stores
-- ("freezes") the rendered request, and this statement links the mails to it.
--
-- Example: two mails go out in one batch call. :mails then has two items with the same `request` id, each with its own
-- `position` in that request.
UPDATE outbox
SET
  request_id = new.value ->> 'request', request_position = new.value ->> 'position',
  request_sha256 = new.value ->> 'sha256', request_bytes = new.value ->> 'bytes',
  template_version = new.value ->> 'template_version',
  -- The provider, our account there, and the positions of the recipients who are excluded from the mail.
  provider = new.value ->> 'provider', provider_scope = :provider_scope, left_out = new.value ->> 'left_out',
  updated_at = :now,
  -- Unsubscribe links of older releases contain only the mail's id, so they need a database row even after the mail is
  -- deleted. `link_needs_row` is true if the request may have such a link. Otherwise `standalone_request` gets the
  -- start of the request's hash, which shows the deletion job that this exact request needs no row.
  standalone_request = iif(new.value ->> 'link_needs_row', NULL, substr(new.value ->> 'sha256', 1, 8))
FROM json_each(:mails) new
WHERE outbox.id = new.value ->> 'id'
  -- Skip a mail whose request was stored earlier.
  AND new.value ->> 'is_new'
  -- Link all mails of a request or none. Each must still be locked by this Worker (:token), and have no request yet
  -- (`request_sha256` is NULL).
  AND new.value ->> 'request' NOT IN (
    SELECT m.value ->> 'request'
    FROM json_each(:mails) m
    CROSS JOIN outbox o ON o.id = m.value ->> 'id'
    WHERE o.claim_token IS NOT :token OR o.request_sha256 IS NOT NULL
  )
