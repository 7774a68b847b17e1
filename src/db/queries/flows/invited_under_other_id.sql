-- Refuses to store a second invitation for a person `requested` in :invited, whom the calling app has already invited
-- under another id. The id is a hash that can change, for example when the app is renamed.
--
-- - {earlier_invitation} is the id of the calling app's existing invitation of `requested` to this programme, or NULL.
-- - Any row inserted into `guards` violates a constraint, which aborts the transaction. The inserted word is only a
--   label.
INSERT INTO guards (broken)
SELECT 'invitation'
FROM json_each(:invited) requested
WHERE NOT EXISTS (SELECT 1 FROM invitations WHERE id = requested.value ->> 'id')
  AND {earlier_invitation} <> requested.value ->> 'id'
LIMIT 1
