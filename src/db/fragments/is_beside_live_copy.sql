-- Condition: at the row `e` of `events`, another copy in the place of the same dead letter had been sent, or `e` ends
-- its mail and another copy could still be sent. It asks for the state at that row, so that the feed does not change
-- later. An older copy whose events are pruned counts with its final state. Where the mail is for one of the dead
-- letter's several recipients, only a copy for that person counts.
EXISTS (WITH RECURSIVE kin (id, seq, copy_of, status, cause) AS (
      SELECT id, seq, copy_of, status, cause FROM outbox WHERE id = e.outbox_id AND copy_of IS NOT NULL
      UNION SELECT dead.id, dead.seq, dead.copy_of, dead.status, dead.cause
        FROM kin CROSS JOIN outbox dead ON dead.id = kin.copy_of WHERE dead.cause = 'replaced_by_copy'
      UNION SELECT c.id, c.seq, c.copy_of, c.status, c.cause
        FROM kin CROSS JOIN outbox c ON c.copy_of = kin.id WHERE kin.cause = 'replaced_by_copy')
    SELECT 1 FROM (SELECT coalesce(
        (SELECT to_status FROM events past WHERE past.outbox_id = kin.id AND past.seq < e.seq
          ORDER BY past.seq DESC LIMIT 1),
        iif(kin.seq < mine.seq, kin.status, NULL)) AS was
      FROM kin CROSS JOIN outbox mine ON mine.id = e.outbox_id
      WHERE kin.id NOT IN (mine.id, mine.copy_of)
        AND (EXISTS (SELECT 1 FROM outbox other LEFT JOIN outbox_recipients named ON named.outbox_id = other.id
            WHERE other.id = kin.id AND coalesce(named.recipient_hash, other.recipient_hash) = mine.recipient_hash)
          OR NOT EXISTS (SELECT 1 FROM kin CROSS JOIN outbox_recipients named ON named.outbox_id = kin.id
            WHERE kin.cause = 'replaced_by_copy' AND named.recipient_hash = mine.recipient_hash)))
    WHERE iif(e.to_status IN ('unknown', 'dead_letter'), was = 'sent',
      was NOT IN ('failed', 'suppressed', 'expired', 'canceled', 'shadowed')))
