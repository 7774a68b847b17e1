-- Lists a page of the applications to programmes that wait for a decision, the newest first.
SELECT
  a.seq, a.id, a.email, a.name, a.programme, a.message, a.received_at, a.decision, a.round, a.decided_at,
  a.outbox_id, o.seq AS mail_seq, o.status, o.delivery
FROM applications a
LEFT JOIN outbox o ON o.id = a.outbox_id
WHERE a.decision IS NULL AND a.seq < :before
ORDER BY a.seq DESC
LIMIT :rows_max
