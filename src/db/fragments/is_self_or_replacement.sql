-- Condition: a status query or a cancellation for the mail `o` also covers the mail `related`.
--
-- Example: mail A fails, and an operator sends mail B in its place. The app has only A's id, so that id must cover B
-- too. Both rows then have A's id as `first_id`. If B was made by copying A, its `copy_of` is A's id too.
--
-- A unary plus keeps SQLite from using an index on that column.
(
  related.first_id = o.first_id
  AND (
    -- `o` is the original, which covers all its replacements.
    o.first_id = o.id
    -- `o` is a replacement, which covers itself and its own copies. `seq` numbers the mails in order of creation.
    OR +related.seq = o.seq
    OR +related.copy_of = o.id
    -- Once `o` has reached a final state or an operator has resolved it, it also covers later ones to the same person.
    OR (
      coalesce(o.settled_at, o.resolved_at) IS NOT NULL
      AND +related.seq > o.seq
      AND +related.recipient_hash = o.recipient_hash
    )
  )
)
