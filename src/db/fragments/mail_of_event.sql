-- Expression: the id of the mail that the provider event `event` is about, or NULL. It tries our id in the mail's tag,
-- then the provider's message id in the current account, then in former accounts (the table `s`, which the fragment
-- `accounts` defines).
coalesce(
  (SELECT o.id FROM outbox o WHERE o.id = event.tagged_id),
  (
    SELECT o.id
    FROM outbox o
    WHERE o.provider = event.provider
      AND o.provider_scope = event.provider_scope
      AND o.provider_message_id = event.message_id
  ),
  (
    SELECT o.id
    FROM s
    CROSS JOIN outbox o
      ON o.provider = event.provider AND o.provider_scope = s.scope AND o.provider_message_id = event.message_id
  )
)
