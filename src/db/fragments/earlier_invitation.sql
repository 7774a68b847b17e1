-- The id of the caller's invitation of the colleague `j` to the programme :programme_id, or NULL. It may have been made
-- under another owner, whose name is before the slash. One that may be the caller's must have the name :programme.
-- An invitation that `forget` has deleted is found by the key of its mail.
coalesce(
  (SELECT i.id FROM invitations i CROSS JOIN outbox before ON before.id = i.outbox_id
    WHERE i.email = j.value ->> 'email' AND substr(i.programme_id, instr(i.programme_id, '/') + 1) = :programme_id
      AND ({is_callers} OR ({may_be_callers} AND i.programme = :programme))
    ORDER BY i.seq
    LIMIT 1),
  (SELECT f.value ->> 'id' FROM json_each(j.value, '$.former') f, json_each(f.value, '$.keys') k
      CROSS JOIN intent_keys known ON known.key = k.value CROSS JOIN outbox before ON before.id = known.outbox_id
    WHERE ({is_callers} OR {may_be_callers}) AND NOT EXISTS (SELECT 1 FROM invitations WHERE id = f.value ->> 'id')
    ORDER BY before.seq
    LIMIT 1))
