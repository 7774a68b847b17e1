-- The view bulk_waiting through the index with the domain. The SQLite of a Durable Object would choose the other one.
(SELECT * FROM outbox INDEXED BY outbox_due_domain
  WHERE relay_at IS NOT NULL AND bulk = 1 AND doubts = 0 AND status IN ('pending', 'retry'))
