-- Subquery: the ids of the finished mails that are to this person, or that tell the team about them.
(SELECT o.id FROM outbox o WHERE o.id IN {mails_to_recipient} AND coalesce(o.settled_at, o.resolved_at) IS NOT NULL
  UNION SELECT o.id FROM outbox o
  WHERE o.recipient_hash = :team_hash AND coalesce(o.settled_at, o.resolved_at) IS NOT NULL
    AND EXISTS (SELECT 1 FROM letters l WHERE l.outbox_id = o.id AND instr(lower(l.body), :email) > 0))
