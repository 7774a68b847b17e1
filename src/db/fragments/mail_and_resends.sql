-- Defines the table `mail`, the mails that a cancellation of :id applies to: that mail (`o`), and normally any mails
-- that operators sent in its place (`related`). :cause shows who cancels.
--
-- The exception: an operator sends a copy of a dead letter (an unsent mail that waits for an operator), and then
-- cancels the original to tidy up, as release 0.3.0 required. The copy must still go out.
mail (id) AS (
  SELECT :id
  UNION
  SELECT related.id
  FROM outbox o
  -- {belongs_to_id} is true if `related` is `o` or one of its replacements.
  CROSS JOIN outbox related ON {belongs_to_id}
  WHERE o.id = :id
    AND (
      -- A cancellation by the app covers all the mails.
      :cause = 'canceled_by_producer'
      -- An operator's cancellation spares the copy if the original was closed by being copied, is still a dead letter,
      -- or was already canceled by an operator after the copy was made.
      OR NOT (
        o.cause = 'replaced_by_copy'
        OR o.status = 'dead_letter'
        OR (o.cause = :cause AND o.settled_at > related.created_at)
      )
    )
)
