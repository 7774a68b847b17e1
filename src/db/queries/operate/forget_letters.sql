-- Deletes the letters of finished mails that are to this person, or that tell the team about them. It runs after the
-- statements that search these letters.
DELETE FROM letters
WHERE outbox_id IN (SELECT o.id FROM outbox o
  WHERE o.recipient_hash IN (:recipient_hash, :team_hash) AND (o.settled_at IS NOT NULL OR o.resolved_at IS NOT NULL)
    AND (o.recipient_hash = :recipient_hash
        OR EXISTS (SELECT 1 FROM letters l WHERE l.outbox_id = o.id AND instr(lower(l.body), :email) > 0)))
RETURNING 1
