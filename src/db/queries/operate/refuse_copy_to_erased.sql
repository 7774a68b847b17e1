-- Refuses the copy :new_id if it is for somebody whom an erasure has taken out of the mail :id since that was read.
INSERT INTO guards (broken)
SELECT 'erased'
FROM outbox_recipients erased
WHERE erased.outbox_id = :id AND erased.is_erased
  AND +erased.recipient_hash IN (SELECT recipient_hash FROM outbox_people WHERE id = :new_id)
LIMIT 1
