-- Guard: refuses to store a second invitation for a colleague whom the caller has invited under another id. That
-- happens if, for example, the app has been renamed, because the id is a hash.
--
-- Any row inserted into `guards` violates a constraint, which aborts the transaction.
INSERT INTO guards (broken)
SELECT 'invitation'
FROM json_each(:invited) j
WHERE NOT EXISTS (SELECT 1 FROM invitations WHERE id = j.value ->> 'id')
  AND {earlier_invitation} <> j.value ->> 'id'
LIMIT 1
