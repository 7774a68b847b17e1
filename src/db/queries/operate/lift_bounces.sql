-- Lifts a page of the blocks that bounces have set. Somebody who has also complained stays blocked, but gets the mail
-- that they ask for again, as before the bounce.
UPDATE suppressions
SET lifted_at = iif(reason = 'bounced', :now, NULL), spares_from = iif(reason = 'bounced', spares_from, 0)
WHERE family = '*' AND recipient_hash IN (SELECT recipient_hash FROM ({bounce_blocks}) WHERE is_liftable)
