-- Expression: the state that operators see for the mail `o`, one of `mail::status::STATES`. It is 'waiting' while the
-- mail is unfinished (`relay_at` is set). After that it is what the provider has reported (`delivery`, such as
-- 'bounced', but not 'scheduled'), or else our own `status`.
coalesce(
  -- If an operator sent the same person a replacement, its state is shown. {from_reported_mail} is the FROM and WHERE
  -- that find it.
  (
    SELECT CASE WHEN relay_at IS NOT NULL THEN 'waiting' WHEN delivery <> 'scheduled' THEN delivery ELSE status END
    {from_reported_mail}
  ),
  -- Otherwise the same rule applies to the mail itself.
  CASE WHEN o.relay_at IS NOT NULL THEN 'waiting' WHEN o.delivery <> 'scheduled' THEN o.delivery ELSE o.status END
)
