-- Condition on a row of `pauses`: nothing has shown since it ran out that its fault is gone. A pause stays until a mail
-- of its own scope tests it, which in a quiet family takes long, so its provider's other mails count too.
(
  pauses.scope = '*'
  -- They may have another sender than the family whose mail was refused for that.
  OR (
    pauses.reason IN ('domain_not_verified', 'sending_not_ready')
    AND pauses.scope IS (SELECT family FROM outbox WHERE id = pauses.outbox_id)
  )
  OR NOT EXISTS (
    SELECT 1
    FROM (
      SELECT family FROM outbox INDEXED BY outbox_sent WHERE status = 'sent' AND settled_at > pauses.until LIMIT 200
    )
    WHERE {provider_of_family} = coalesce(:providers ->> pauses.scope, :providers ->> 'USUAL')
  )
)
