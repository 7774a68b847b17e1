-- Subquery: the ids of the mails whose data `sealpost forget` erases for a person. Only finished mails qualify: those
-- in a final state (`settled_at`), and those whose outcome was unknown until an operator decided it (`resolved_at`).
--
-- {mails_about_person} lists the mails that went to the person or mention them.
(SELECT o.id FROM outbox o WHERE o.id IN {mails_about_person} AND coalesce(o.settled_at, o.resolved_at) IS NOT NULL)
