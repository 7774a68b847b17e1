-- The id of the caller's invitation of the colleague `j` to the programme :programme_id, or NULL. It may have been made
-- under another owner, whose name is before the slash. One of no present app must have the same name, :programme.
(SELECT i.id FROM invitations i CROSS JOIN outbox before ON before.id = i.outbox_id
  WHERE i.email = j.value ->> 'email' AND substr(i.programme_id, instr(i.programme_id, '/') + 1) = :programme_id
    AND (before.app IN (SELECT value FROM json_each(:owners, '$.own'))
      OR (coalesce(before.app, '') NOT IN (SELECT value FROM json_each(:owners, '$.others')) AND i.programme = :programme))
  ORDER BY i.seq
  LIMIT 1)
