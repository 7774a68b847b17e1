-- Expression: the id of the mail that `event`, a provider's report such as a bounce, is about. It is NULL if there is
-- no such mail.
coalesce(
  -- First try our own mail id, which is sent to the provider as a tag and comes back in its events.
  (SELECT o.id FROM outbox o WHERE o.id = event.tagged_id),
  (
    -- Then try the provider's message id, within the current account at that provider (`provider_scope`).
    SELECT o.id
    FROM outbox o
    WHERE o.provider = event.provider
      AND o.provider_scope = event.provider_scope
      AND o.provider_message_id = event.message_id
  ),
  (
    SELECT o.id
    -- Finally try every account that has sent a mail. accounts.sql defines that list, `account`.
    FROM account
    CROSS JOIN outbox o
      ON o.provider = event.provider AND o.provider_scope = account.scope AND o.provider_message_id = event.message_id
  )
)
