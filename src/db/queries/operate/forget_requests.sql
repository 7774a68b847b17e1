-- Marks the letters of this person's resolved mails as gone. A frozen request is deleted with the last of its letters.
UPDATE outbox
SET letter_gone = 1
WHERE resolved_at IS NOT NULL AND letter_gone = 0
  AND id IN (SELECT o.id FROM outbox o
    WHERE o.recipient_hash IN (:recipient_hash, :team_hash)
      AND (o.settled_at IS NOT NULL OR o.resolved_at IS NOT NULL)
      AND (o.recipient_hash = :recipient_hash
          OR EXISTS (SELECT 1 FROM letters l WHERE l.outbox_id = o.id AND instr(lower(l.body), :email) > 0)))
