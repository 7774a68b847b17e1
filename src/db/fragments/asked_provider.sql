-- Expression: the provider that a look-up asks about the mail `o`. Only Resend can be asked, whichever copy it got.
iif(o.first_copy_provider IS 'resend', o.first_copy_provider, o.provider)
