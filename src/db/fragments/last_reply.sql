-- Expression: the provider's or server's text at the last attempt of the mail `o`. The retention deletes it.
(SELECT reply FROM attempts WHERE outbox_id = o.id AND error IS NOT 'window_missed' ORDER BY opened_at DESC LIMIT 1)
