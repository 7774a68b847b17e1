-- Condition: the web form that is being submitted repeats the one that caused the stored mail `existing`.
--
-- Example: Ann's form arrives straight from a web page, and later again through an app. She must not get its mails
-- twice. The enclosing query has found `existing` by the form's id, but an unrelated form could have that id too. If
-- the stored form has been erased, the two cannot be compared, so two tests on the stored mails decide.
--
-- First, `existing` must not belong to an app other than the one that is calling.
(
  -- No app is calling: `own`, which lists the calling app's name and token ids, is empty for a web page.
  :owners ->> '$.own[0]' IS NULL
  -- Or the mail is recorded as the calling app's, or nothing assigns it to another app.
  OR {belongs_to_caller}
  OR {has_unknown_app}
)
-- Second, the same person must have filled in both forms. A form's first mail always goes to that person, so compare
-- the recipients of the two first mails:
--
-- - The new form's is `$[0]` in the JSON list :mails.
-- - The earlier form's is `first_mail`, from the same app as `existing`. It is found by `other_route_keys`: the
--   deduplication keys that the new mail would have had if the form had arrived another way.
AND EXISTS (
  SELECT 1
  FROM json_each(:mails, '$[0].other_route_keys') possible_key
  CROSS JOIN intent_keys stored_key ON stored_key.key = possible_key.value
  CROSS JOIN outbox first_mail ON first_mail.id = stored_key.outbox_id
  WHERE first_mail.recipient_hash = :mails ->> '$[0].recipient_hash' AND first_mail.app IS existing.app
)
