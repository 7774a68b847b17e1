-- Points the caller's keys at the existing mails of a form that was submitted before, so that a repetition through
-- another app or page sends nothing twice. For each of :mails, `anybodys` lists the keys that other senders would have
-- used.
INSERT INTO intent_keys (key, secret_id, outbox_id)
SELECT j.value ->> 'key', j.value ->> 'secret_id', known.outbox_id
FROM json_each(:mails) j, json_each(j.value, '$.anybodys') k
CROSS JOIN intent_keys known ON known.key = k.value
CROSS JOIN outbox before ON before.id = known.outbox_id
WHERE EXISTS (SELECT 1 FROM form_submissions WHERE id = :id)
  -- A form that `forget` has deleted is recognised by its first mail, which went to the same person. Its fields cannot
  -- be compared any more, so an app is then not linked to another app's mail.
  OR (
    (:owners ->> '$.own[0]' IS NULL OR {is_callers} OR {may_be_callers})
    AND EXISTS (
      SELECT 1
      FROM json_each(:mails, '$[0].anybodys') h
      CROSS JOIN intent_keys kept ON kept.key = h.value
      CROSS JOIN outbox o ON o.id = kept.outbox_id
      WHERE o.recipient_hash = :mails ->> '$[0].recipient_hash' AND o.app IS before.app
    )
  )
ON CONFLICT (key) DO NOTHING
