-- Expression: the id of the mail that the row `event` is about, or NULL. It looks for our id in the mail's tag, then for
-- the provider's message id in the present account, then in former accounts. It needs the fragment `accounts`.
coalesce((SELECT o.id FROM outbox o WHERE o.id = event.tagged_id),
    (SELECT o.id FROM outbox o WHERE o.provider = event.provider AND o.provider_scope = event.provider_scope
      AND o.provider_message_id = event.message_id),
    (SELECT o.id FROM s CROSS JOIN outbox o ON o.provider = event.provider AND o.provider_scope = s.scope
      AND o.provider_message_id = event.message_id))
