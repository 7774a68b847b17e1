-- The one word for what became of the mail `o`: one of `mail::status::STATES`.
coalesce((SELECT iif(relay_at IS NULL, coalesce(nullif(delivery, 'scheduled'), status), 'waiting') {state_for_recipient}),
    iif(o.relay_at IS NULL, coalesce(nullif(o.delivery, 'scheduled'), o.status), 'waiting'))
