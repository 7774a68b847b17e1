-- Subquery: the ids of the mails that lose their content when a person's data is erased. These have the person in `to`,
-- are copies of those, for whomever, or are among the :mentioning_ids, which merely mention the person.
--
-- {places_of_person} lists the mails that have the person as a recipient, also under a mistyped address.
(
  WITH RECURSIVE theirs (id) AS (
    SELECT id FROM {places_of_person} WHERE is_to
    UNION
    SELECT copy.id FROM theirs CROSS JOIN outbox copy ON copy.copy_of = theirs.id
  )
  SELECT id FROM theirs UNION SELECT value FROM json_each(:mentioning_ids)
)
