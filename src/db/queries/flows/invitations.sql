-- Lists a page of a programme's invitations with the states of their mails, the newest first.
--
-- {reported_mail_seq} picks `reported`, the mail whose state is reported: `o`, or one that an operator sent in its
-- place.
SELECT
  i.seq, i.id, i.programme, i.email, i.name, i.inviter_name, i.invited_at, i.outbox_id, reported.status,
  reported.delivery
FROM invitations i
JOIN outbox o ON o.id = i.outbox_id
CROSS JOIN outbox reported ON reported.seq = {reported_mail_seq}
WHERE i.programme_id = :programme_id AND i.seq < :before
ORDER BY i.seq DESC
LIMIT :rows_max
