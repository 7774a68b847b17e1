-- Lists a page of the undecided applications that people have submitted to join a programme, the newest first. :before
-- is the page cursor. The columns about the decision and its mail `o` are there so that the rows have the same shape as
-- in applications.sql.
SELECT
  a.seq, a.id, a.email, a.name, a.programme, a.message, a.received_at, a.decision, a.round, a.decided_at,
  a.outbox_id, o.seq AS mail_seq, o.status, o.delivery
FROM applications a
LEFT JOIN outbox o ON o.id = a.outbox_id
WHERE a.decision IS NULL AND a.seq < :before
ORDER BY a.seq DESC
LIMIT :rows_max
