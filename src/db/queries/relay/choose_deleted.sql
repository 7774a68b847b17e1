-- Chooses the mails to delete from the next page, and stores their ids in `chosen` for the statements that follow. With
-- DELETE_AFTER_DAYS, the relay deletes old mails in passes through the outbox, a page in each transaction. `goes` is
-- true for a pruned mail that ended by :ended_until and that nothing needs any more.
--
-- - `receipts` holds the provider events.
-- - The apps' event feed begins after the event `kept_after`.
WITH page AS MATERIALIZED (
  SELECT
    o.seq, o.id, o.created_at,
    CASE
      WHEN o.pruned_at IS NULL OR max(o.settled_at, coalesce(o.not_before, 0)) > :ended_until THEN 0
      -- Without its keys, a repeated intent or a lower revision would be sent until the deadline.
      WHEN o.not_after > :now THEN 0
      -- The reported states of an original and its copies depend on each other.
      WHEN coalesce(o.resend_of, o.copy_of) IS NOT NULL
        OR EXISTS (SELECT 1 FROM outbox WHERE resend_of = o.id)
        OR EXISTS (SELECT 1 FROM outbox WHERE copy_of = o.id)
        THEN 0
      -- The mail is evidence for an unfinished mail of the same request.
      WHEN EXISTS (SELECT 1 FROM provider_requests WHERE id = o.request_id) THEN 0
      WHEN EXISTS (SELECT 1 FROM invitations WHERE outbox_id = o.id)
        OR EXISTS (SELECT 1 FROM pledges WHERE outbox_id = o.id)
        OR EXISTS (SELECT 1 FROM applications WHERE outbox_id = o.id)
        THEN 0
      WHEN EXISTS (SELECT 1 FROM receipts WHERE outbox_id = o.id) THEN 0
      -- The statistics, the feed or the webhook may still need one of its events.
      ELSE NOT EXISTS (
        SELECT 1
        FROM events e
        WHERE e.outbox_id = o.id
          AND (
            e.seq > {counted_events}
            OR e.seq > (SELECT kept_after FROM outbox_feed WHERE id = 1)
            OR EXISTS (SELECT 1 FROM outbox_deliveries WHERE event_seq = e.seq)
          )
      )
    END AS goes
  FROM outbox o
  WHERE o.seq > (SELECT after_seq FROM outbox_deletion WHERE id = 1)
    -- Nothing is deleted during a backup, which would have to track each deletion.
    AND (SELECT reading FROM outbox_backup WHERE id = 1) IS NULL
  ORDER BY o.seq
  LIMIT :rows_max
)
UPDATE outbox_deletion
SET
  (chosen, deleted, highest_seq) = (
    SELECT json_group_array(page.id), deleted + count(*), max(highest_seq, coalesce(max(seq), 0))
    FROM page
    WHERE goes
  ),
  -- The pass ends (0) at the first page that is short or has no old mail.
  after_seq = (SELECT iif(count(*) = :rows_max AND min(created_at) <= :ended_until, max(seq), 0) FROM page)
WHERE id = 1
