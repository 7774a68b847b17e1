-- Query without a WHERE: the invitations to programmes, each with the state of its mail `o`.
--
-- {reported_mail_seq} picks the mail whose state is reported: `o`, or one that an operator sent in its place.
SELECT
  i.seq, i.id, i.programme, i.email, i.name, i.inviter_name, i.invited_at, i.outbox_id, reported.status,
  reported.delivery
FROM invitations i
JOIN outbox o ON o.id = i.outbox_id
CROSS JOIN outbox reported ON reported.seq = {reported_mail_seq}
