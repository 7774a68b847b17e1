-- Every retry of a mail must send the provider the same bytes. So before the first attempt, freeze_bodies.sql freezes
-- the rendered request, and this statement links the mails to it.
--
-- Example: two mails go out in one batch call. :mails then has two items with the same `request` id, each with its own
-- `position` in that request.
UPDATE outbox
SET
  request_id = mail.value ->> 'request', request_position = mail.value ->> 'position',
  request_sha256 = mail.value ->> 'sha256', request_bytes = mail.value ->> 'bytes',
  template_version = mail.value ->> 'template_version',
  -- The provider, our account there, and the positions of the recipients who are excluded from the mail.
  provider = mail.value ->> 'provider', provider_scope = :provider_scope, left_out = mail.value ->> 'left_out',
  updated_at = :now,
  -- An unsubscribe link without `for=` needs a database row to find its recipient, and the job that
  -- deletes old mails must allow for that. This column marks a request without such a link. It holds the start of the
  -- request's hash instead of a flag, so that the mark no longer counts if the request is replaced.
  standalone_request = iif(mail.value ->> 'link_needs_row', NULL, substr(mail.value ->> 'sha256', 1, 8))
FROM json_each(:mails) mail
WHERE outbox.id = mail.value ->> 'id'
  -- Skip a mail whose request was stored earlier.
  AND mail.value ->> 'is_new'
  -- Link all mails of a request or none, because its bytes send them all. The subquery lists the requests to skip:
  -- those with a mail that this Worker (:token) no longer has locked, or that already has a request.
  AND mail.value ->> 'request' NOT IN (
    SELECT member.value ->> 'request'
    FROM json_each(:mails) member
    CROSS JOIN outbox o ON o.id = member.value ->> 'id'
    WHERE o.claim_token IS NOT :token OR o.request_sha256 IS NOT NULL
  )
