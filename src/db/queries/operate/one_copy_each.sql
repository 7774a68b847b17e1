-- Guard: refuses an operator's new copy :new_id of a dead letter if one of its recipients has got an earlier copy, or
-- still may.
--
-- Any row inserted into `guards` violates a constraint, which aborts the transaction.
INSERT INTO guards (broken)
WITH RECURSIVE unsent (id, copy_of) AS (
  -- Follows `copy_of` back from the new copy, because the copy of an unsent copy repeats the same dead letter. It stops
  -- at a sent mail, whose copy is meant as a second mail.
  SELECT :new_id, :id
  UNION ALL
  SELECT first.id, first.copy_of
  FROM unsent
  CROSS JOIN outbox first ON first.id = unsent.copy_of
  WHERE first.status NOT IN ('sent', 'external')
)
SELECT 'copied'
FROM unsent
CROSS JOIN outbox o ON o.id = unsent.id
WHERE (o.cause = 'replaced_by_copy' OR o.status = 'dead_letter')
  AND EXISTS (
    SELECT 1
    FROM ({live_copies}) AS live
    WHERE live.id NOT IN (SELECT id FROM unsent)
      AND live.recipient_hash IN (
        SELECT recipient_hash
        FROM outbox
        WHERE id = :new_id
        UNION ALL
        SELECT recipient_hash
        FROM outbox_recipients
        WHERE outbox_id = :new_id
      )
  )
LIMIT 1
