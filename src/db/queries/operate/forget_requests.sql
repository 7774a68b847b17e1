-- Erases the stored provider requests of a person's unknown mails that were sent again, or are urgent and expired.
-- The later steps of `sealpost forget` erase the rest of the mails that are marked here.
--
-- Setting `letter_gone` ("content deleted") fires a trigger that deletes the request, unless other mails still need it.
--
-- {mails_about_person} lists the ids of the mails that have the person in `to` or mention them.
UPDATE outbox AS o
SET letter_gone = 1
WHERE id IN {mails_about_person}
  AND +letter_gone = 0
  AND {is_given_up_unknown}
