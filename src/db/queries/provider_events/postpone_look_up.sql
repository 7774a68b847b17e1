-- Postpones the next look-up of the mails that are being looked up, so that no other Worker picks them. A look-up
-- queries the provider about a mail whose outcome is `unknown`. With :due_only, only mails whose look-up is due count.
UPDATE outbox
SET look_up_at = :look_up_at
WHERE id IN (
  SELECT o.id
  -- {mails_to_look_up} joins :ids (`listed`) to their mails `o`, and keeps those that still need a look-up.
  FROM {mails_to_look_up}
)
