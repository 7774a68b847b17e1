-- Reads one application to a programme, with the state of the mail about its latest decision. `round` counts its
-- decisions.
--
-- `told` is the mail whose state is reported: `o` itself, or a mail that an operator sent in its place.
SELECT
  a.seq, a.id, a.email, a.name, a.programme, a.message, a.received_at, a.decision, a.round, a.decided_at,
  a.outbox_id, o.seq AS mail_seq, told.status, told.delivery
FROM applications a
LEFT JOIN outbox o ON o.id = a.outbox_id
LEFT JOIN outbox told ON told.seq = {reported_mail_seq}
WHERE a.id = :id
