-- Notes that a table's mark has shut :app out, unless that was noted since :noted_since. It begins anew if the last
-- time was before :ended_before.
INSERT INTO outbox_sweeps (app, shut_out_since, shut_out_at) VALUES (:app, :now, :now)
ON CONFLICT (app) DO UPDATE
SET shut_out_at = :now, shut_out_since = iif(shut_out_at >= :ended_before, shut_out_since, :now)
WHERE coalesce(shut_out_at, 0) < :noted_since
