-- Expression: the state that operators see for the mail `o`, one of `mail::status::STATES`. It is 'waiting' while the
-- mail is unfinished (`relay_at` is set). After that it is what the provider has reported (`delivery`, such as
-- 'bounced', but not 'scheduled'), or else our own `status`.
coalesce(
  -- If an operator sent the same person a replacement, its state is shown. {from_reported_mail} is the FROM and WHERE
  -- that find it.
  (SELECT iif(relay_at IS NULL, coalesce(nullif(delivery, 'scheduled'), status), 'waiting') {from_reported_mail}),
  iif(o.relay_at IS NULL, coalesce(nullif(o.delivery, 'scheduled'), o.status), 'waiting')
)
