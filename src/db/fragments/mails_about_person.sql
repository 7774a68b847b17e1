-- Subquery for erasing a person's data. It returns the ids of:
--
-- - the mails addressed to the person (`addressed`), which {mails_to_recipient} finds by :recipient_hash;
-- - the originals and operators' resends of those mails (`related`), such as a copy to a corrected address, which all
--   share a `first_id`;
-- - the mails :mentioning_ids, which went to others but mention the person.
(
  SELECT coalesce(related.id, addressed.id)
  FROM outbox addressed
  LEFT JOIN outbox related ON related.first_id = addressed.first_id
  WHERE addressed.id IN {mails_to_recipient}
  UNION
  SELECT value
  FROM json_each(:mentioning_ids)
)
