-- Subquery: the ids of the mails whose data `sealpost forget` erases for a person. Only finished mails qualify: those
-- in a final state (`settled_at`), and the unknown ones that forget_requests.sql has marked (`letter_gone`).
--
-- {mails_about_person} lists the mails that have the person in `to` or mention them.
(SELECT o.id FROM outbox o WHERE o.id IN {mails_about_person} AND (o.settled_at IS NOT NULL OR o.letter_gone = 1))
