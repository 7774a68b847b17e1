-- Subquery: the ids of the mails from whose `cc` or `bcc` the person has been taken out, by this erasure or an earlier
-- one.
--
-- {places_of_person} lists the mails that have the person as a recipient, also under a mistyped address.
(SELECT id FROM {places_of_person} WHERE is_erased)
