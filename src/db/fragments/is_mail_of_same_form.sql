-- Condition: the stored mail `existing` came from the web form that is now being submitted, and not from an unrelated
-- form with the same id.
--
-- A form has two routes: straight from a web page, or through an app. If Ann's form arrives by both, they may give the
-- same mail different deduplication keys, and she would get it twice. Normally the stored form reveals the repetition.
-- This condition is for when that has been erased, and only the rows of its mails are left.
--
-- First, `existing` must not belong to an app other than the one that is calling.
(
  -- No app is calling: `own`, which lists the calling app's name and token ids, is empty for a web page.
  :owners ->> '$.own[0]' IS NULL
  -- Or the mail is recorded as the calling app's, or nothing assigns it to another app.
  OR {belongs_to_caller}
  OR {has_unknown_app}
)
-- Second, the same person must have filled in both forms. :mails lists the mails of the form being submitted, and the
-- first (`$[0]`) always goes to the address in the form. `other_route_keys` are the keys that other routes would give
-- that mail. One of them must lead to a stored mail to the same address, from the same app as `existing`.
AND EXISTS (
  SELECT 1
  FROM json_each(:mails, '$[0].other_route_keys') possible_key
  CROSS JOIN intent_keys stored_key ON stored_key.key = possible_key.value
  CROSS JOIN outbox first_mail ON first_mail.id = stored_key.outbox_id
  WHERE first_mail.recipient_hash = :mails ->> '$[0].recipient_hash' AND first_mail.app IS existing.app
)
