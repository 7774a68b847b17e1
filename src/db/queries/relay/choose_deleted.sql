-- Chooses the mails to delete because they are older than the setting DELETE_AFTER_DAYS, which gives the cutoff
-- :ended_until. A periodic job walks through the outbox from its oldest mail, one page in each transaction, and keeps
-- its state in the single row of `outbox_deletion`:
--
-- - `chosen` gets the ids of this page's deletable mails. The following statements delete them.
-- - `after_seq` is the sequence number after which the next page begins.
-- - `deleted` counts all mails deleted so far, and `highest_seq` is their highest sequence number. Without these, the
--   daily check for lost mails would report them as missing.
WITH page AS MATERIALIZED (
  SELECT
    o.seq, o.id, o.created_at,
    -- `is_deletable` is whether the mail can be deleted. Each WHEN is a reason to keep it.
    CASE
      -- An earlier clean-up has yet to remove its content, or it ended or was scheduled after the cutoff.
      WHEN o.pruned_at IS NULL OR max(o.settled_at, coalesce(o.not_before, 0)) > :ended_until THEN 0
      -- Until its deadline, the row keeps an app's repeated or outdated request from being sent.
      WHEN o.not_after > :now THEN 0
      -- It was sent again as a new mail, or is such a copy. The states reported for the two depend on each other.
      WHEN coalesce(o.resend_of, o.copy_of) IS NOT NULL
        OR EXISTS (SELECT 1 FROM outbox WHERE resend_of = o.id)
        OR EXISTS (SELECT 1 FROM outbox WHERE copy_of = o.id)
        THEN 0
      -- Its provider request is still stored, so another mail of that batch is unfinished. This row is evidence of what
      -- happened to the request.
      WHEN EXISTS (SELECT 1 FROM provider_requests WHERE id = o.request_id) THEN 0
      -- A stored invitation, pledge or application refers to it.
      WHEN EXISTS (SELECT 1 FROM invitations WHERE outbox_id = o.id)
        OR EXISTS (SELECT 1 FROM pledges WHERE outbox_id = o.id)
        OR EXISTS (SELECT 1 FROM applications WHERE outbox_id = o.id)
        THEN 0
      -- It still has provider events, such as a bounce.
      WHEN EXISTS (SELECT 1 FROM receipts WHERE outbox_id = o.id) THEN 0
      -- An entry of its history (`events`) is still needed: the statistics have yet to count it, apps can still poll
      -- for it (`outbox_feed`), or it has yet to be posted to an app's webhook (`outbox_deliveries`).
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
  -- A short page is the last one, and a page of only recent mails is followed by more recent ones. In both cases the
  -- position is reset to 0, which ends the walk.
  after_seq = (SELECT iif(count(*) = :rows_max AND min(created_at) <= :ended_until, max(seq), 0) FROM page)
WHERE id = 1
