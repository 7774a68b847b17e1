-- Assigns mails to their new request, either all mails of the request or none. Each must be held by this claim and have
-- no request yet.
UPDATE outbox SET
  request_id = new.value ->> 'request', request_position = new.value ->> 'position',
  request_sha256 = new.value ->> 'sha256', request_bytes = new.value ->> 'bytes',
  template_version = new.value ->> 'template_version', provider = new.value ->> 'provider',
  provider_scope = :provider_scope, left_out = new.value ->> 'left_out', updated_at = :now,
  standalone_request = iif(new.value ->> 'link_needs_row', NULL, substr(new.value ->> 'sha256', 1, 8))
FROM json_each(:mails) new
WHERE outbox.id = new.value ->> 'id' AND new.value ->> 'is_new' AND new.value ->> 'request' NOT IN (
  SELECT m.value ->> 'request' FROM json_each(:mails) m CROSS JOIN outbox o ON o.id = m.value ->> 'id'
  WHERE o.claim_token IS NOT :token OR o.request_sha256 IS NOT NULL)
