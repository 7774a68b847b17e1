-- Records in the history that a bounce no longer tightens a complaint's block. It runs before lift_bounces.sql, where
-- the trigger records only the blocks that end.
INSERT INTO suppression_history (recipient_hash, family, change, reason, outbox_id, at)
SELECT recipient_hash, '*', 'lifted', 'bounced', bounced_id, :now
FROM ({bounce_blocks})
WHERE is_liftable AND reason = 'complained'
