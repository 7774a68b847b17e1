-- The id of the invitation that each colleague has from the caller, in the order of the list, or else the id given.
SELECT iif(EXISTS (SELECT 1 FROM invitations WHERE id = j.value ->> 'id'), j.value ->> 'id',
  coalesce({earlier_invitation}, j.value ->> 'id'))
FROM json_each(:invited) j
ORDER BY j.key
