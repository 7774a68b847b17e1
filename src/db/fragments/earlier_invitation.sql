-- Expression: the id under which the calling app has already invited the colleague `j` to :programme_id, or NULL. The
-- id is a hash that changes if, for example, the app is renamed. `before` is the invitation's mail.
coalesce(
  -- A stored `programme_id` may begin with an app's name and a slash, which are ignored. If the mail's app is
  -- uncertain, the programme's name must match too.
  (
    SELECT i.id
    FROM invitations i
    CROSS JOIN outbox before ON before.id = i.outbox_id
    WHERE i.email = j.value ->> 'email'
      AND substr(i.programme_id, instr(i.programme_id, '/') + 1) = :programme_id
      AND ({is_callers} OR ({may_be_callers} AND i.programme = :programme))
    ORDER BY i.seq
    LIMIT 1
  ),
  -- An invitation that `forget` has deleted is found by the former keys of its mail.
  (
    SELECT f.value ->> 'id'
    FROM json_each(j.value, '$.former') f, json_each(f.value, '$.keys') k
    CROSS JOIN intent_keys known ON known.key = k.value
    CROSS JOIN outbox before ON before.id = known.outbox_id
    WHERE ({is_callers} OR {may_be_callers}) AND NOT EXISTS (SELECT 1 FROM invitations WHERE id = f.value ->> 'id')
    ORDER BY before.seq
    LIMIT 1
  )
)
