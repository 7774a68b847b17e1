-- Condition: a status query or a cancellation for the mail `o` also covers the mail `again`.
--
-- Example: mail A fails, and an operator sends mail B in its place. The app has only A's id, so that id must cover B
-- too. Both rows then have A's id as `first_id`. If B was made by copying A, its `copy_of` is A's id too.
--
-- A unary plus keeps SQLite from using an index on that column.
(
  again.first_id = o.first_id
  AND (
    -- `o` is the original, which covers all its replacements.
    o.first_id = o.id
    -- `o` is a replacement, which covers itself and its own copies. `seq` numbers the mails in order of creation.
    OR +again.seq = o.seq
    OR +again.copy_of = o.id
    -- Once `o` has reached a final state or an operator has resolved it, it also covers later ones to the same person.
    OR (
      coalesce(o.settled_at, o.resolved_at) IS NOT NULL
      AND +again.seq > o.seq
      AND +again.recipient_hash = o.recipient_hash
    )
  )
)
