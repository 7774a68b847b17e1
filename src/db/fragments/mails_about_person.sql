-- Subquery for erasing a person's data. It returns the ids of:
--
-- - the mails addressed to the person (`own`), which {mails_to_recipient} finds by :recipient_hash;
-- - the originals and operators' resends of those mails (`again`), such as a copy to a corrected address, which all
--   share a `first_id`;
-- - the mails :naming_mails, which went to others but mention the person.
(
  SELECT coalesce(again.id, own.id)
  FROM outbox own
  LEFT JOIN outbox again ON again.first_id = own.first_id
  WHERE own.id IN {mails_to_recipient}
  UNION
  SELECT value
  FROM json_each(:naming_mails)
)
