-- Expression: the provider to query about the mail `o`, whose outcome is unknown. Only Resend supports such a look-up,
-- so Resend is chosen even if it only got the first of two copies.
--
-- `first_copy_provider` is set if the mail is sent a second time on purpose (`at_least_once`).
iif(o.first_copy_provider IS 'resend', o.first_copy_provider, o.provider)
