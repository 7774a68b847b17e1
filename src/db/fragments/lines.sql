-- Defines the table `lines`, after WITH RECURSIVE: the first mail of each line of held mails. A line is left out while
-- a full pause of its family or of all mail is in force. Stepping through the index costs a few lookups for each line,
-- however many mails it has.
--
-- If an operator has lifted the pause of :lifted_scope, only the lines that it may have held are listed.
line_names (name) AS (
  SELECT ''
  UNION ALL
  SELECT (SELECT line FROM outbox_in_line WHERE line > name ORDER BY line LIMIT 1)
  FROM line_names
  WHERE name IS NOT NULL
),
lines AS MATERIALIZED (
  SELECT head.*
  FROM line_names
  CROSS JOIN outbox_in_line head
    ON head.seq = (SELECT seq FROM outbox_in_line WHERE line = name ORDER BY has_failed, updated_at LIMIT 1)
  WHERE NOT EXISTS (SELECT 1 FROM pauses WHERE scope IN ('*', head.family) AND until > :now AND NOT {is_partial_pause})
    AND (
      coalesce(:lifted_scope, '*') IN ('*', head.family)
      OR :lifted_scope IN (SELECT key FROM json_each(head.held_by))
    )
)
