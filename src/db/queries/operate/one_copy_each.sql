-- Guard: refuses the new copy of a dead letter if one of its recipients has got an earlier copy, or still may.
INSERT INTO guards (broken)
SELECT 'copied' FROM outbox o
WHERE o.id = :id AND o.cause = 'replaced_by_copy' AND EXISTS (SELECT 1
  FROM ({live_copies}) AS live
  WHERE live.id <> :new_id AND live.recipient_hash IN (
    SELECT recipient_hash FROM outbox WHERE id = :new_id
    UNION ALL SELECT recipient_hash FROM outbox_recipients WHERE outbox_id = :new_id))
