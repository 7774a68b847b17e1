-- Condition: an operator made the mail `again` to take the place of `mail`, which was unknown or a dead letter. Earlier
-- versions did not end a dead letter then: it is known by a copy that is older than its end.
(again.resend_of = mail.id OR (again.copy_of = mail.id
    AND EXISTS (SELECT 1 FROM outbox dead WHERE dead.id = mail.id AND (dead.cause = 'replaced_by_copy'
      OR (dead.status NOT IN ('sent', 'unknown') AND coalesce(dead.settled_at > again.created_at, 1))))))
