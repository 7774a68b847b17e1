-- Condition: the mail `again` counts for the id of the mail `o`, because it is `o` or an operator sent it in place of
-- `o`.
--
-- - `first_id` links an original mail and the mails that operators sent in its place.
-- - A unary plus keeps SQLite from using an index on that column.
(
  again.first_id = o.first_id
  AND (
    -- The original's id, which the app was given, covers all the linked mails.
    o.first_id = o.id
    -- The id of a resend or copy covers that mail and its own copies.
    OR +again.seq = o.seq
    OR +again.copy_of = o.id
    -- Once that mail has ended, its id also covers the later linked mails to the same person.
    OR (
      coalesce(o.settled_at, o.resolved_at) IS NOT NULL
      AND +again.seq > o.seq
      AND +again.recipient_hash = o.recipient_hash
    )
  )
)
