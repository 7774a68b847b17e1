-- Query, to be followed by ORDER BY `owed_since`: the mails that were due by :due_by, and have no reason to wait. The
-- view `owed_mails` has the unsent mails that are not held back on purpose.
SELECT id, owed_since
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
        OR {fallback_refusal} = ''
        -- A pause holds it, or did a moment ago, and is reported itself.
        OR EXISTS (
          SELECT 1 FROM json_each(o.held_by) held CROSS JOIN pauses ON scope = held.key
          -- But the alarm about a single provider explains only mail that its doubt keeps from the fallback.
          WHERE scope NOT GLOB 'provider:*' OR (SELECT count(*) FROM json_each(o.held_by)) > 1
            OR (o.doubts > 0 AND {fallback_refusal} IS NULL)
        )
        OR (o.held_by = json_object() AND o.status <> 'enqueued' AND o.updated_at > :now - 30000)
      )
  )
