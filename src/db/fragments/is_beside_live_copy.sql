-- Condition: at the row `e` of `events`, another copy in the place of the same dead letter had been sent, or `e` ends
-- its mail and another copy could still be sent. It asks for the state at that row, so that the feed does not change
-- later. An older copy whose events are pruned counts with its final state.
EXISTS (WITH RECURSIVE kin (id, seq, copy_of, status, cause) AS (
      SELECT id, seq, copy_of, status, cause FROM outbox WHERE id = e.outbox_id AND copy_of IS NOT NULL
      UNION SELECT dead.id, dead.seq, dead.copy_of, dead.status, dead.cause
        FROM kin CROSS JOIN outbox dead ON dead.id = kin.copy_of WHERE dead.cause = 'replaced_by_copy'
      UNION SELECT c.id, c.seq, c.copy_of, c.status, c.cause
        FROM kin CROSS JOIN outbox c ON c.copy_of = kin.id WHERE kin.cause = 'replaced_by_copy')
    SELECT 1 FROM (SELECT coalesce(
        (SELECT to_status FROM events past WHERE past.outbox_id = kin.id AND past.seq < e.seq
          ORDER BY past.seq DESC LIMIT 1),
        iif(kin.seq < (SELECT seq FROM outbox WHERE id = e.outbox_id), kin.status, NULL)) AS was
      FROM kin WHERE kin.id <> e.outbox_id)
    WHERE iif(e.to_status IN ('unknown', 'dead_letter'), was = 'sent',
      was NOT IN ('failed', 'suppressed', 'expired', 'canceled', 'shadowed')))
