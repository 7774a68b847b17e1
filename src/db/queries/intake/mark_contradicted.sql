-- An app has used a mail's key for another recipient or time. That is refused, but an undo must not send the
-- mail as it was.
--
-- {forbid_undo} marks the mails in `changed` that did not arrive.
WITH changed (id) AS (
  SELECT existing.id
  FROM json_each(:intents) requested
  -- {mail_by_key} is the id of the stored mail with the key of `requested`, and {fingerprint_differs} compares the two.
  CROSS JOIN outbox existing ON existing.id = {mail_by_key}
  -- {belongs_to_caller} leaves out the mail of another app that shares the key.
  WHERE {fingerprint_differs} AND (existing.app IS NULL OR {belongs_to_caller})
    -- Other differences come from merely repeating a request, as with a new deadline or a date in the text.
    AND (
      existing.recipient_hash <> requested.value ->> 'recipient_hash'
      OR existing.not_before IS NOT :times ->> requested.key
      OR EXISTS (SELECT 1 FROM outbox_recipients WHERE outbox_id = existing.id)
    )
) {forbid_undo}
