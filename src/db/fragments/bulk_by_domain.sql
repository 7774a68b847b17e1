-- Subquery: the bulk mails that wait to be queued. These are the rows of the view `bulk_waiting`, read through the
-- index by family and domain. Without the hint, a Durable Object's SQLite would choose `outbox_due_bulk`.
--
-- - `doubts` counts the attempts that the provider may have accepted.
-- - `relay_at` is when the relay next checks a mail. It is set only while the mail is waiting or being sent.
(
  SELECT *
  FROM outbox INDEXED BY outbox_due_domain
  WHERE relay_at IS NOT NULL AND bulk = 1 AND doubts = 0 AND status IN ('pending', 'retry')
)
