-- Subquery for erasing a person's data: the ids of the mails to :recipient_hash, of the mails linked to those (such as
-- a copy to a corrected address), and of :naming_mails, which went to others but mention the person.
--
-- `first_id` links an original mail and the mails that operators sent in its place.
(
  SELECT coalesce(again.id, own.id)
  FROM outbox own
  LEFT JOIN outbox again ON again.first_id = own.first_id
  WHERE own.id IN {mails_to_recipient}
  UNION
  SELECT value
  FROM json_each(:naming_mails)
)
