-- Expression: the id under which the calling app has already invited the person `requested` to :programme_id, or NULL.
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
    SELECT invitation.id
    FROM invitations invitation
    CROSS JOIN outbox existing ON existing.id = invitation.outbox_id
    WHERE invitation.email = requested.value ->> 'email'
      -- Ignore an app's name before a slash: 'shop/beta' matches 'beta'.
      AND substr(invitation.programme_id, instr(invitation.programme_id, '/') + 1) = :programme_id
      -- If the owner is unknown, the programme's name must match as well as its id.
      AND ({belongs_to_caller} OR ({has_unknown_app} AND invitation.programme = :programme))
    ORDER BY invitation.seq
    LIMIT 1
  ),
  -- Second search: if the person's data was erased, the invitation is gone, but its mail is still there.
  (
    -- Each `former` is an id that the invitation may have had, with the deduplication keys that its mail would then
    -- have. `intent_keys` maps such keys to mails.
    SELECT former.value ->> 'id'
    FROM json_each(requested.value, '$.former') former, json_each(former.value, '$.keys') mail_key
    CROSS JOIN intent_keys known ON known.key = mail_key.value
    CROSS JOIN outbox existing ON existing.id = known.outbox_id
    WHERE ({belongs_to_caller} OR {has_unknown_app})
      AND NOT EXISTS (SELECT 1 FROM invitations WHERE id = former.value ->> 'id')
    ORDER BY existing.seq
    LIMIT 1
  )
)
