-- Lists a page of the applications that people have submitted to join a programme, the newest first. Each has the state
-- of the mail `o` that announces its latest decision. `round` counts its decisions, and :before is the page cursor.
--
-- {reported_mail_seq} picks `reported`, the mail whose state is reported: `o`, or one that an operator sent in its
-- place.
SELECT
  a.seq, a.id, a.email, a.name, a.programme, a.message, a.received_at, a.decision, a.round, a.decided_at,
  a.outbox_id, o.seq AS mail_seq, reported.status, reported.delivery
FROM applications a
LEFT JOIN outbox o ON o.id = a.outbox_id
LEFT JOIN outbox reported ON reported.seq = {reported_mail_seq}
WHERE a.seq < :before
ORDER BY a.seq DESC
LIMIT :rows_max
