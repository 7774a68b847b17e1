-- Expression: the state that operators see for the mail `o`, one of `mail::status::STATES`. It is 'waiting' while the
-- mail is unfinished (`relay_at` is set). After that it is what the provider has reported (`delivery`, such as
-- 'bounced', but not 'scheduled'), or else our own `status`.
coalesce(
  -- If an operator sent the same person a replacement, its state is shown. {state_for_recipient} is the FROM and WHERE
  -- that find it.
  (SELECT iif(relay_at IS NULL, coalesce(nullif(delivery, 'scheduled'), status), 'waiting') {state_for_recipient}),
  iif(o.relay_at IS NULL, coalesce(nullif(o.delivery, 'scheduled'), o.status), 'waiting')
)
