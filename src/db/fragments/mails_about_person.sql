-- Subquery: the ids of the mails that lose their content when a person's data is erased. These have the person in `to`,
-- or are among the :mentioning_ids, which went to others but mention the person.
--
-- {places_of_person} lists the mails that have the person as a recipient, also under a mistyped address.
(SELECT id FROM {places_of_person} WHERE is_to UNION SELECT value FROM json_each(:mentioning_ids))
