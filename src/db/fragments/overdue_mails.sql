-- Query, to be followed by ORDER BY `owed_since`: the mails that were due by :due_by, and have no reason to wait. The
-- view `owed_mails` has the unsent mails that are not held back on purpose.
SELECT id, family, last_error, owed_since
FROM owed_mails
WHERE owed_since <= :due_by
  AND NOT EXISTS (
    SELECT 1
    FROM outbox o
    WHERE o.id = owed_mails.id
      AND (
        -- It is about to be marked as expired.
        o.not_after BETWEEN :now - 120000 AND :now
        OR {is_address_trouble}
        -- A pause holds it, or did a moment ago, and is reported itself.
        OR EXISTS (
          SELECT 1 FROM json_each(o.held_by) held CROSS JOIN pauses ON scope = held.key
          -- But the alarm about a single provider says that the fallback takes all mail that is not in doubt.
          WHERE NOT (scope LIKE 'provider:%' AND (SELECT count(*) FROM json_each(o.held_by)) = 1 AND o.doubts = 0)
        )
        OR (o.held_by = json_object() AND o.status <> 'enqueued' AND o.updated_at > :now - 30000)
      )
  )
