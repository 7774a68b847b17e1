-- Expression for monitoring delays: when the longest-waiting unsent mail became due, or NULL. The view `owed_mails` has
-- the unsent mails that are not held back on purpose, and `owed_since` is when each is due.
(
  SELECT owed_since
  FROM owed_mails
  WHERE owed_since <= :now
    AND NOT EXISTS (
      SELECT 1
      FROM outbox o
      WHERE o.id = owed_mails.id
        AND (
          -- It is about to be marked as expired.
          o.not_after BETWEEN :now - 120000 AND :now
          OR {is_address_trouble}
          -- A refused sender is reported itself.
          OR (o.last_error IS 'domain_not_verified' AND o.refusals IS NOT NULL)
          -- A pause holds it, or did a moment ago, and is reported itself.
          OR EXISTS (SELECT 1 FROM json_each(o.held_by) held CROSS JOIN pauses ON scope = held.key)
          OR (o.held_by = json_object() AND o.status <> 'enqueued' AND o.updated_at > :now - 30000)
        )
    )
  ORDER BY owed_since
  LIMIT 1
)
