-- Lists the blocks that lift_bounces.sql is about to consider.
SELECT recipient_hash, bounced_id, created_at, sent_at, is_liftable FROM ({bounce_blocks})
