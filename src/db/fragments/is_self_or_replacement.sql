-- Condition: a status query or a cancellation for the mail `o` also covers the mail `related`.
--
-- Example: mail A fails, and an operator sends mail B in its place. The app has only A's id, so that id must cover B
-- too. A, B and all further replacements have A's id as their `first_id`. In contrast, `copy_of` goes back only one
-- step: if a replacement was made by copying a mail, it is the id of that mail.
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
    -- `o` is a replacement that may have been replaced in turn: B fails too, C is sent, and B's id must follow C. So
    -- once `o` has ended (`settled_at`), or an operator has decided on its unknown outcome (`resolved_at`), it also
    -- covers the later replacements to the same person.
    OR (
      coalesce(o.settled_at, o.resolved_at) IS NOT NULL
      AND +related.seq > o.seq
      AND +related.recipient_hash = o.recipient_hash
    )
  )
)
