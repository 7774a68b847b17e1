-- Condition: a pause holds all mail of the family (kind of mail) in the current row of `paused_families`. A pause's
-- `scope` is a family, or '*' for all of them.
EXISTS (
  SELECT 1
  FROM pauses p
  -- {is_partial_pause} is true for a pause that holds only mass mailings and retries.
  WHERE p.scope IN ('*', paused_families.family) AND p.until > :now AND NOT {is_partial_pause}
)
