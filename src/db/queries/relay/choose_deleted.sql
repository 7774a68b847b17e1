-- Moves the pass on by a page, and chooses the mails in it that nothing needs any more. The pass ends at the first page
-- that is short or has no old mail. While a backup is read, which must follow each deletion, the page is empty.
WITH page AS MATERIALIZED (
  SELECT o.seq, o.id, o.created_at, CASE
    WHEN o.pruned_at IS NULL OR max(o.settled_at, coalesce(o.not_before, 0)) > :ended_until THEN 0
    -- Until its deadline, a repetition or a lower revision would be sent.
    WHEN o.not_after > :now THEN 0
    -- A mail that an operator sent again and its copy tell each other's state.
    WHEN coalesce(o.resend_of, o.copy_of) IS NOT NULL OR EXISTS (SELECT 1 FROM outbox WHERE resend_of = o.id)
      OR EXISTS (SELECT 1 FROM outbox WHERE copy_of = o.id) THEN 0
    -- It is evidence for an unfinished mail of the same request.
    WHEN EXISTS (SELECT 1 FROM provider_requests WHERE id = o.request_id) THEN 0
    WHEN EXISTS (SELECT 1 FROM invitations WHERE outbox_id = o.id)
      OR EXISTS (SELECT 1 FROM pledges WHERE outbox_id = o.id)
      OR EXISTS (SELECT 1 FROM applications WHERE outbox_id = o.id) THEN 0
    WHEN EXISTS (SELECT 1 FROM receipts WHERE outbox_id = o.id) THEN 0
    -- The rates, the feed or the webhook still read one of its events.
    ELSE NOT EXISTS (SELECT 1 FROM events e WHERE e.outbox_id = o.id
      AND (e.seq > {counted_events} OR e.seq > (SELECT kept_after FROM outbox_feed WHERE id = 1)
        OR EXISTS (SELECT 1 FROM outbox_deliveries WHERE event_seq = e.seq))) END AS goes
  FROM outbox o
  WHERE o.seq > (SELECT after_seq FROM outbox_deletion WHERE id = 1)
    AND (SELECT reading FROM outbox_backup WHERE id = 1) IS NULL
  ORDER BY o.seq LIMIT :rows_max)
UPDATE outbox_deletion
SET (chosen, deleted, highest_seq) = (SELECT json_group_array(page.id), deleted + count(*),
    max(highest_seq, coalesce(max(seq), 0)) FROM page WHERE goes),
  after_seq = (SELECT iif(count(*) = :rows_max AND min(created_at) <= :ended_until, max(seq), 0) FROM page)
WHERE id = 1
