-- Returns the invitation id to use for each person `requested` in :invited, in order, so that nobody is invited to a
-- programme twice. Normally that is the `id` that Rust has computed. But the id is a hash that can change, for example
-- when the app is renamed, and an existing invitation keeps its old id.
--
-- {earlier_invitation} is the id of the calling app's existing invitation of `requested` to this programme, or NULL.
SELECT iif(
  EXISTS (SELECT 1 FROM invitations WHERE id = requested.value ->> 'id'),
  requested.value ->> 'id',
  coalesce({earlier_invitation}, requested.value ->> 'id')
)
FROM json_each(:invited) requested
ORDER BY requested.key
