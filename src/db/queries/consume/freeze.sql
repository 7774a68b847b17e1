-- Links the rendered :mails to their new provider requests before the first attempt, so that every attempt sends the
-- same bytes. freeze_bodies.sql stores the bytes.
--
-- - `request_sha256` is NULL until the mail's provider request is frozen (stored for all attempts).
-- - `left_out` lists the positions of the recipients who are excluded from the mail.
UPDATE outbox
SET
  request_id = new.value ->> 'request', request_position = new.value ->> 'position',
  request_sha256 = new.value ->> 'sha256', request_bytes = new.value ->> 'bytes',
  template_version = new.value ->> 'template_version',
  provider = new.value ->> 'provider', provider_scope = :provider_scope, left_out = new.value ->> 'left_out',
  updated_at = :now,
  -- Marks a request that has no unsubscribe link which depends on this row. See relay/keep_links.sql.
  standalone_request = iif(new.value ->> 'link_needs_row', NULL, substr(new.value ->> 'sha256', 1, 8))
FROM json_each(:mails) new
WHERE outbox.id = new.value ->> 'id'
  AND new.value ->> 'is_new'
  -- A request is frozen for all its mails or none: each must be held by the claim :token and have no request yet.
  AND new.value ->> 'request' NOT IN (
    SELECT m.value ->> 'request'
    FROM json_each(:mails) m
    CROSS JOIN outbox o ON o.id = m.value ->> 'id'
    WHERE o.claim_token IS NOT :token OR o.request_sha256 IS NOT NULL
  )
