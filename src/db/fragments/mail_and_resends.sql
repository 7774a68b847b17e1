-- Defines the table `mail`: the mails that a cancellation of :id applies to.
--
-- Example: an operator has sent mail B (`related`) in place of mail A (`o`). Canceling A normally cancels B too.
--
-- The exception is when A was a dead letter (an unsent mail that waits for an operator), and it is an operator who
-- cancels it. They are only tidying up, as release 0.3.0 required, so B must still go out.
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
      -- An operator is canceling, which covers B except in these cases:
      OR NOT (
        -- A was a dead letter, and making B closed it.
        o.cause = 'replaced_by_copy'
        -- A still is a dead letter.
        OR o.status = 'dead_letter'
        -- An operator (whose code :cause is here) has already canceled A since B was made, so this is a repetition.
        OR (o.cause = :cause AND o.settled_at > related.created_at)
      )
    )
)
