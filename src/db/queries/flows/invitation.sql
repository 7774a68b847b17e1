-- Reads one invitation, for the page behind its link. Unless :owner is JSON null, it must come from an app with one of
-- those names.
--
-- {reported_mail_seq} picks `reported`, the mail whose state is reported: `o`, or one that an operator sent in its
-- place.
SELECT
  i.seq, i.id, i.programme, i.email, i.name, i.inviter_name, i.invited_at, i.outbox_id, reported.status,
  reported.delivery
FROM invitations i
JOIN outbox o ON o.id = i.outbox_id
CROSS JOIN outbox reported ON reported.seq = {reported_mail_seq}
WHERE i.id = :id AND (:owner = 'null' OR o.app IN (SELECT value FROM json_each(:owner)))
