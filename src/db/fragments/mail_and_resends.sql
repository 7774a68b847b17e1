-- The table `mail`: the mail :id, and the mails that operators had sent in its place. An operator who cancels a dead
-- letter after sending it again does not mean the copy. Release 0.3.0 left that dead letter for them to cancel.
mail (id) AS (SELECT :id UNION SELECT again.id FROM outbox o CROSS JOIN outbox again ON {belongs_to_id}
  WHERE o.id = :id AND (:cause = 'canceled_by_producer' OR NOT (o.cause = 'replaced_by_copy'
    OR o.status = 'dead_letter' OR (o.cause = :cause AND o.settled_at > again.created_at))))
