-- Defines the table `mail`: the mails that a cancellation of :id applies to. :cause says who is canceling now, whereas
-- `o.cause` is the stored reason for a mail's present status.
--
-- Example: an operator has sent mail B (`related`) in place of mail A (`o`). Canceling A normally cancels B too.
--
-- The exception is an operator who cancels a dead letter (an unsent mail that waits for an operator). Release 0.3.0
-- left A a dead letter after B was made, so operators cancel A merely to tidy up, and B must still go out.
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
        -- An operator has already canceled A (at `settled_at`) since B was made. A is thus no longer a dead letter, but
        -- repeating that request must still spare B.
        OR (o.cause = :cause AND o.settled_at > related.created_at)
      )
    )
)
