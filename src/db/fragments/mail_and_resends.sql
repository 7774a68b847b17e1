-- Defines the table `mail` for a cancellation: the mail :id, and the mails that operators sent in its place.
--
-- A cancellation by the app ('canceled_by_producer') covers them all. An operator who cancels a dead letter after
-- sending a copy does not mean the copy: release 0.3.0 left such dead letters for operators to cancel.
mail (id) AS (
  SELECT :id
  UNION
  SELECT again.id
  FROM outbox o
  CROSS JOIN outbox again ON {belongs_to_id}
  WHERE o.id = :id
    AND (
      :cause = 'canceled_by_producer'
      OR NOT (
        o.cause = 'replaced_by_copy'
        OR o.status = 'dead_letter'
        OR (o.cause = :cause AND o.settled_at > again.created_at)
      )
    )
)
