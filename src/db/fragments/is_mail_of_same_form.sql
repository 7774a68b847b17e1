-- Condition: the stored mail `existing` came from the web form that is now being submitted, and not from an unrelated
-- form with the same id. For example, Ann's form arrives from a web page, and then again through an app. The two routes
-- may give the same mail different deduplication keys.
--
-- First, the mail must not be another app's.
(
  -- The caller is a web page: `own`, the list of the calling app's names, is empty.
  :owners ->> '$.own[0]' IS NULL
  OR {belongs_to_caller}
  OR {has_unknown_app}
)
-- Second, the same person must have filled in both forms. The first of :mails (`$[0]`) shows that, because it goes to
-- the address in the form. It must be stored under another route's key, with that recipient and the app of `existing`.
AND EXISTS (
  SELECT 1
  FROM json_each(:mails, '$[0].other_route_keys') possible_key
  CROSS JOIN intent_keys stored_key ON stored_key.key = possible_key.value
  CROSS JOIN outbox first_mail ON first_mail.id = stored_key.outbox_id
  WHERE first_mail.recipient_hash = :mails ->> '$[0].recipient_hash' AND first_mail.app IS existing.app
)
