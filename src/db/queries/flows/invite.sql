-- Stores an invitation to a programme for each person `j` in :invited. This transaction has already stored their mails,
-- and `intent_keys` finds each by its hashed deduplication `key`. If a person is invited again, the existing invitation
-- only changes to point at the newer mail (the one with the higher `seq`).
--
-- `WHERE true` lets SQLite parse ON CONFLICT after a SELECT.
INSERT INTO invitations (id, programme_id, programme, email, name, inviter_name, invited_at, outbox_id)
SELECT
  j.value ->> 'id', :programme_id, :programme, j.value ->> 'email', j.value ->> 'name', :inviter, :now,
  known.outbox_id
FROM json_each(:invited) j
JOIN intent_keys known ON known.key = j.value ->> 'key'
WHERE true
ON CONFLICT (id) DO UPDATE
SET outbox_id = excluded.outbox_id
WHERE (SELECT seq FROM outbox WHERE id = excluded.outbox_id)
  > (SELECT seq FROM outbox WHERE id = invitations.outbox_id)
