-- Expression: the id under which the calling app has already invited the person `requested` to :programme_id, or NULL.
--
-- An invitation's id is a hash of the address and the programme's id. If an app keeps its mails apart from other apps',
-- its name is part of the latter: 'shop/beta' instead of 'beta'. So when `shop` is renamed to `store` and invites Ann
-- again, the hash differs. Finding the old id keeps her from getting a second invitation.
--
-- Another app's invitation must not match, so both searches check who owns the invitation's mail, `existing`:
--
-- - {belongs_to_caller} is true if the calling app does.
-- - {has_unknown_app} is true if the owner cannot be determined, as for a mail that is stored without its app.
coalesce(
  -- First search: by address and programme.
  (
    SELECT invitation.id
    FROM invitations invitation
    CROSS JOIN outbox existing ON existing.id = invitation.outbox_id
    WHERE invitation.email = requested.value ->> 'email'
      -- Compare the part after the slash, or the whole id if it has none: both 'shop/beta' and 'beta' match 'beta'.
      AND substr(invitation.programme_id, instr(invitation.programme_id, '/') + 1) = :programme_id
      -- An unknown owner may be another app that uses the same id, so the programme's name (:programme) must match too.
      AND ({belongs_to_caller} OR ({has_unknown_app} AND invitation.programme = :programme))
    ORDER BY invitation.seq
    LIMIT 1
  ),
  -- Second search: if the person's data was erased, the invitation is gone, and with it the address and the programme's
  -- name. Its mail is still there, and can be found by its deduplication key.
  (
    -- Each `former` has an `id` that the invitation may have had, and the `keys` that its mail would then have.
    -- `intent_keys` maps such keys to mails.
    SELECT former.value ->> 'id'
    FROM json_each(requested.value, '$.former') former, json_each(former.value, '$.keys') mail_key
    CROSS JOIN intent_keys known ON known.key = mail_key.value
    CROSS JOIN outbox existing ON existing.id = known.outbox_id
    WHERE ({belongs_to_caller} OR {has_unknown_app})
      -- An invitation that still exists is left to the first search, whose test of the owner is stricter.
      AND NOT EXISTS (SELECT 1 FROM invitations WHERE id = former.value ->> 'id')
    ORDER BY existing.seq
    LIMIT 1
  )
)
