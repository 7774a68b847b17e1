-- Expression: the state that operators see for the mail `o`, one of `mail::status::STATES`. It is 'waiting', or else
-- the delivery, or else the status. A mail that was sent to the same person in place of `o` takes precedence.
--
-- `relay_at` is when the relay next checks a mail. It is set only while the mail is waiting or being sent.
coalesce(
  (SELECT iif(relay_at IS NULL, coalesce(nullif(delivery, 'scheduled'), status), 'waiting') {state_for_recipient}),
  iif(o.relay_at IS NULL, coalesce(nullif(o.delivery, 'scheduled'), o.status), 'waiting')
)
