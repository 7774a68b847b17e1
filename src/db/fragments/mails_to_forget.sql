-- Subquery: the ids of the finished mails about this person.
(SELECT o.id FROM outbox o WHERE o.id IN {mails_about_person} AND coalesce(o.settled_at, o.resolved_at) IS NOT NULL)
