-- Expression: the id under which the calling app has already invited the person `j` to :programme_id, or NULL.
--
-- Example: the app `shop` invites Ann, is renamed to `store`, and invites her again. An invitation's id is a hash that
-- the renaming can change. Finding the old id keeps Ann from getting a second invitation.
--
-- Another app's invitation must not match, so both searches check who owns the invitation's mail, `existing`:
--
-- - {belongs_to_caller} is true if the calling app does.
-- - {has_unknown_app} is true if the owner cannot be determined.
coalesce(
  -- First search: by address and programme.
  (
    SELECT i.id
    FROM invitations i
    CROSS JOIN outbox existing ON existing.id = i.outbox_id
    WHERE i.email = j.value ->> 'email'
      -- Ignore an app's name before a slash: 'shop/beta' matches 'beta'.
      AND substr(i.programme_id, instr(i.programme_id, '/') + 1) = :programme_id
      -- If the owner is unknown, the programme's name must match as well as its id.
      AND ({belongs_to_caller} OR ({has_unknown_app} AND i.programme = :programme))
    ORDER BY i.seq
    LIMIT 1
  ),
  -- Second search: if the person's data was erased, the invitation is gone, but its mail is still there.
  (
    -- Each `f` is an id that the invitation may have had, with the deduplication keys `k` that its mail would then
    -- have. `intent_keys` maps such keys to mails.
    SELECT f.value ->> 'id'
    FROM json_each(j.value, '$.former') f, json_each(f.value, '$.keys') k
    CROSS JOIN intent_keys known ON known.key = k.value
    CROSS JOIN outbox existing ON existing.id = known.outbox_id
    WHERE ({belongs_to_caller} OR {has_unknown_app})
      AND NOT EXISTS (SELECT 1 FROM invitations WHERE id = f.value ->> 'id')
    ORDER BY existing.seq
    LIMIT 1
  )
)
