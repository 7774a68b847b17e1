-- Keeps a form's mails from being sent twice if the same submission (:id) arrives by two routes: for example, first
-- from a web page and then through an app. Each route hashes the mails' deduplication keys differently. So before the
-- mails are stored, this statement maps the caller's hashes to the existing mails (`existing`), which makes the new
-- ones duplicates.
--
-- Each item `j` of :mails has the caller's hash (`key`), the id of its hashing secret, and the hashes that the other
-- routes would have used (`anybodys`).
INSERT INTO intent_keys (key, secret_id, outbox_id)
SELECT j.value ->> 'key', j.value ->> 'secret_id', known.outbox_id
FROM json_each(:mails) j, json_each(j.value, '$.anybodys') k
CROSS JOIN intent_keys known ON known.key = k.value
CROSS JOIN outbox existing ON existing.id = known.outbox_id
WHERE EXISTS (SELECT 1 FROM form_submissions WHERE id = :id)
  -- If the person's data was erased, the submission is gone, and its fields cannot be compared. Two checks replace
  -- that.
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
