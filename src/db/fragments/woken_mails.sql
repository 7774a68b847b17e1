-- Query: mails that `operate/wake.sql` has made due without a queue message. The queue's next consumer claims them.
SELECT id
FROM outbox INDEXED BY outbox_waiting
WHERE status = 'retry' AND next_attempt_at IS NOT NULL AND cause IN ('pause_lifted', 'pause_ran_out')
  AND relay_at > :now
