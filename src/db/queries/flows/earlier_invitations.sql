-- Returns the invitation id to use for each colleague in :invited, in order: that of the calling app's existing
-- invitation, or else the id given. They differ if, for example, the app has been renamed.
SELECT iif(
  EXISTS (SELECT 1 FROM invitations WHERE id = j.value ->> 'id'),
  j.value ->> 'id',
  coalesce({earlier_invitation}, j.value ->> 'id')
)
FROM json_each(:invited) j
ORDER BY j.key
