-- The invitations of a programme, the newest first.
SELECT i.seq, i.id, i.programme, i.email, i.name, i.inviter_name, i.invited_at, i.outbox_id, told.status,
  told.delivery
FROM invitations i JOIN outbox o ON o.id = i.outbox_id CROSS JOIN outbox told ON told.seq = {in_its_place}
WHERE i.programme_id = :programme_id AND i.seq < :before
ORDER BY i.seq DESC
LIMIT :rows_max
