-- Keeps a form's mails from being sent twice if the same submission (:id) arrives by two routes.
--
-- Example: Ann's form arrives from a web page, and its mail (`existing`) is stored under the deduplication key X. An
-- app then forwards the same form, and its key for that mail is Y. This statement runs first and points Y at the
-- existing mail in `intent_keys`, so the app's mail counts as a duplicate.
--
-- Each item `j` of :mails is one of the form's mails. `key` is the caller's key (Y), `secret_id` names the secret that
-- hashed it, and `anybodys` lists the keys that the other routes would have used (X).
INSERT INTO intent_keys (key, secret_id, outbox_id)
SELECT j.value ->> 'key', j.value ->> 'secret_id', known.outbox_id
FROM json_each(:mails) j, json_each(j.value, '$.anybodys') k
CROSS JOIN intent_keys known ON known.key = k.value
CROSS JOIN outbox existing ON existing.id = known.outbox_id
-- Normally the stored submission shows that this is a repetition.
WHERE EXISTS (SELECT 1 FROM form_submissions WHERE id = :id)
  -- If the person's data was erased, the submission is gone. Two checks then rule out an unrelated form with this id.
  OR (
    -- First, the mail must not be another app's: the caller is not an app (it has no `own` names), or the mail is the
    -- caller's ({belongs_to_caller}), or its app is unknown ({has_unknown_app}).
    (:owners ->> '$.own[0]' IS NULL OR {belongs_to_caller} OR {has_unknown_app})
    -- Second, the form's first mail `o` must have gone to the same person, from the same app as `existing`.
    AND EXISTS (
      SELECT 1
      FROM json_each(:mails, '$[0].anybodys') h
      CROSS JOIN intent_keys first_key ON first_key.key = h.value
      CROSS JOIN outbox o ON o.id = first_key.outbox_id
      WHERE o.recipient_hash = :mails ->> '$[0].recipient_hash' AND o.app IS existing.app
    )
  )
ON CONFLICT (key) DO NOTHING
