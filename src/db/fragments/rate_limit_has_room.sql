-- Condition: no ordinary lane of the pace is taken beyond :slot_by, and fewer than :claimed_max mails are claimed.
(NOT EXISTS (SELECT 1 FROM json_each(:lanes) lane CROSS JOIN pace p ON p.name = lane.value
    WHERE p.next_free_at > :slot_by AND p.name NOT LIKE 'urgent:%')
  AND (SELECT count(*) FROM (SELECT 1 FROM outbox WHERE claim_token > '' LIMIT :claimed_max)) < :claimed_max)
