-- Expires old events during the periodic cleanup. Apps can fetch the rows of `events` whose `seq` is above
-- `kept_after`, and this statement raises that bound by at most :rows_max.
UPDATE outbox_feed
SET kept_after = moved.seq
FROM {last_expired_event} AS moved
WHERE id = 1 AND moved.seq > kept_after
