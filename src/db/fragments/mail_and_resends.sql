-- Defines the table `mail`: the mails that a cancellation of :id applies to.
--
-- Suppose :id is mail A (`o`), and an operator has sent mail B (`related`) in its place. A is always in the table.
-- Whether B is depends on who cancels, which :cause says:
--
-- - The app: B is canceled too.
-- - An operator: B is canceled too, unless A was a dead letter (an unsent mail that waits for an operator). A stored
--   A may still be on the list of dead letters. Canceling it only tidies that list, so B must go out.
--
-- A canceled mail stores the reason in `cause`, and the time in `settled_at`.
mail (id) AS (
  SELECT :id
  UNION
  SELECT related.id
  FROM outbox o
  -- {is_self_or_replacement} is true if `related` is `o` or one of its replacements.
  CROSS JOIN outbox related ON {is_self_or_replacement}
  WHERE o.id = :id
    AND (
      -- The app (the "producer") is canceling, which always covers B.
      :cause = 'canceled_by_producer'
      -- An operator is canceling, which covers B unless one of these shows that they are tidying up:
      OR NOT (
        -- A was a dead letter until making B canceled it.
        o.cause = 'replaced_by_copy'
        -- A still is a dead letter.
        OR o.status = 'dead_letter'
        -- An operator has already canceled A since B was made, so A's status no longer shows whether it was a dead
        -- letter. Repeating the request must not cancel a B that the first request spared.
        OR (o.cause = :cause AND o.settled_at > related.created_at)
      )
    )
  UNION
  -- The copy of a bounced mail, or for somebody in `cc`, has an id of its own, which the app may not know.
  SELECT copy.id
  FROM mail
  CROSS JOIN outbox original ON original.id = mail.id
  CROSS JOIN outbox copy ON copy.copy_of = mail.id
  WHERE original.status IN ('failed', 'suppressed', 'expired')
    OR original.delivery IN ('failed', 'suppressed', 'bounced')
    OR :cause = 'canceled_by_producer' AND original.status IN ('dead_letter', 'canceled')
)
