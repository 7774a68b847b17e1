-- The table `mail`: the mail :id, and the mails that operators had sent in its place. The id of one of those means the
-- later ones for the same person. An operator who cancels a dead letter after sending it again does not mean the copy.
mail (id) AS (SELECT :id UNION ALL SELECT again.id
  FROM outbox named CROSS JOIN outbox again ON again.first_id = named.first_id AND +again.seq > named.seq
  WHERE named.id = :id AND (named.first_id = named.id OR +again.recipient_hash = named.recipient_hash)
    AND (:cause = 'canceled_by_producer' OR named.resolved_at IS NOT NULL
      OR (named.cause <> 'replaced_by_copy' AND (named.cause <> :cause OR named.settled_at <= again.created_at)
        AND named.status <> 'dead_letter')))
