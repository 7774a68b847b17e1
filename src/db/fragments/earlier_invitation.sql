-- Expression: the id under which the calling app has already invited a person to :programme_id, or NULL. It prevents a
-- second invitation when the id, which is a hash, has changed: for example, after the app `shop` was renamed to
-- `store`.
--
-- `j.value` describes the person to invite. `existing` is the mail of the earlier invitation.
coalesce(
  -- A stored `programme_id` may begin with an app's name and a slash, which are ignored. If the mail's app is
  -- uncertain, the programme's name must match too.
  (
    SELECT i.id
    FROM invitations i
    CROSS JOIN outbox existing ON existing.id = i.outbox_id
    WHERE i.email = j.value ->> 'email'
      AND substr(i.programme_id, instr(i.programme_id, '/') + 1) = :programme_id
      -- {belongs_to_caller} is true if the mail `existing` belongs to the calling app.
      -- {has_unknown_app} is true if it is unknown which app that mail belongs to.
      AND ({belongs_to_caller} OR ({has_unknown_app} AND i.programme = :programme))
    ORDER BY i.seq
    LIMIT 1
  ),
  -- If the person's data was erased, the invitation is gone, but its mail can still be found.
  (
    -- `former` lists the ids that the invitation may have had, each with its mail's deduplication `keys`.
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
