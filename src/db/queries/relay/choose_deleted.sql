-- Chooses old mails to delete for the setting DELETE_AFTER_DAYS. A periodic job walks through the outbox, one page in
-- each transaction, and keeps its position (`after_seq`) and totals in the single row of `outbox_deletion`. This
-- statement stores the ids in `chosen`, and the following statements delete them.
WITH page AS MATERIALIZED (
  SELECT
    o.seq, o.id, o.created_at,
    -- `is_deletable` is whether the mail can be deleted. Each WHEN is a reason to keep it.
    CASE
      -- Its content has not been removed yet, or it ended or was scheduled after the age cutoff :ended_until.
      WHEN o.pruned_at IS NULL OR max(o.settled_at, coalesce(o.not_before, 0)) > :ended_until THEN 0
      -- Until its deadline, the row keeps an app's repeated or outdated request from being sent.
      WHEN o.not_after > :now THEN 0
      -- The reported states of an original and its copies depend on each other.
      WHEN coalesce(o.resend_of, o.copy_of) IS NOT NULL
        OR EXISTS (SELECT 1 FROM outbox WHERE resend_of = o.id)
        OR EXISTS (SELECT 1 FROM outbox WHERE copy_of = o.id)
        THEN 0
      -- Its provider request is still stored, so another mail of that batch is unfinished. This row is evidence of what
      -- happened to the request.
      WHEN EXISTS (SELECT 1 FROM provider_requests WHERE id = o.request_id) THEN 0
      -- A form's record refers to it.
      WHEN EXISTS (SELECT 1 FROM invitations WHERE outbox_id = o.id)
        OR EXISTS (SELECT 1 FROM pledges WHERE outbox_id = o.id)
        OR EXISTS (SELECT 1 FROM applications WHERE outbox_id = o.id)
        THEN 0
      -- It still has provider events, such as a bounce.
      WHEN EXISTS (SELECT 1 FROM receipts WHERE outbox_id = o.id) THEN 0
      -- One of its events has yet to be counted, can still be fetched by apps (after `kept_after`), or waits for an
      -- app's webhook (`outbox_deliveries`).
      WHEN EXISTS (
        SELECT 1
        FROM events event
        WHERE event.outbox_id = o.id
          AND (
            -- {last_counted_event_seq} is the `seq` of the last event that the delivery statistics have counted.
            event.seq > {last_counted_event_seq}
            OR event.seq > (SELECT kept_after FROM outbox_feed WHERE id = 1)
            OR EXISTS (SELECT 1 FROM outbox_deliveries WHERE event_seq = event.seq)
          )
      )
        THEN 0
      ELSE 1
    END AS is_deletable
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
    WHERE is_deletable
  ),
  -- Continue after this page. If it is short or has no old mail, reset the position to 0, which ends the walk.
  after_seq = (SELECT iif(count(*) = :rows_max AND min(created_at) <= :ended_until, max(seq), 0) FROM page)
WHERE id = 1
