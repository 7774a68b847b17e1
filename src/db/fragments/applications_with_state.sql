-- Query without a WHERE: the applications that people have submitted through a form to join a programme, each with the
-- state of the mail `o` that announces its latest decision. `round` counts its decisions.
--
-- {reported_mail_seq} picks the mail whose state is reported: `o`, or one that an operator sent in its place.
SELECT
  a.seq, a.id, a.email, a.name, a.programme, a.message, a.received_at, a.decision, a.round, a.decided_at,
  a.outbox_id, o.seq AS mail_seq, reported.status, reported.delivery
FROM applications a
LEFT JOIN outbox o ON o.id = a.outbox_id
LEFT JOIN outbox reported ON reported.seq = {reported_mail_seq}
