-- The backup that is being taken, if nobody has read it for long.
SELECT reading FROM outbox_backup WHERE id = 1 AND reading IS NOT NULL AND read_at <= :read_until
