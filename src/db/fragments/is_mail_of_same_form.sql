-- Condition: the stored mail `existing` came from the web form that is now being submitted, and not from an unrelated
-- form with the same id.
--
-- First, the mail must not be another app's.
(
  -- The caller is a web page: `own`, the list of the calling app's names, is empty.
  :owners ->> '$.own[0]' IS NULL
  OR {belongs_to_caller}
  OR {has_unknown_app}
)
-- Second, the form's first mail must have gone to the same person, from the same app as `existing`. :mails lists the
-- form's mails, each with the deduplication keys under which another submitter would have stored it.
AND EXISTS (
  SELECT 1
  FROM json_each(:mails, '$[0].other_route_keys') possible_key
  CROSS JOIN intent_keys stored_key ON stored_key.key = possible_key.value
  CROSS JOIN outbox first_mail ON first_mail.id = stored_key.outbox_id
  WHERE first_mail.recipient_hash = :mails ->> '$[0].recipient_hash' AND first_mail.app IS existing.app
)
