-- Condition on a row of `pauses`: its provider has accepted no mail since it ran out. A pause stays until a mail of its
-- own scope tests it, which in a quiet family takes long.
NOT EXISTS (
  SELECT 1
  FROM (SELECT family FROM outbox INDEXED BY outbox_sent WHERE status = 'sent' AND settled_at > pauses.until LIMIT 200)
  WHERE pauses.scope <> '*' AND {provider_of_family} = coalesce(:providers ->> pauses.scope, :providers ->> 'USUAL')
)
