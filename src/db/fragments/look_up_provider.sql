-- Expression: the provider to ask whether it accepted the mail `o`, whose outcome is unknown.
--
-- A mail that was deliberately sent twice went first to `first_copy_provider` and then to `provider`. Only the provider
-- Resend supports such a look-up, so it is chosen even if it got only the first copy.
iif(o.first_copy_provider IS 'resend', o.first_copy_provider, o.provider)
