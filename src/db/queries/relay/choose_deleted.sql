-- Chooses the mails to delete because they are old. The setting DELETE_AFTER_DAYS, or a lack of space, gives the cutoff
-- :ended_until. A periodic job walks through the outbox from its oldest mail, one page in each transaction, and keeps
-- its state in the single row of `outbox_deletion`:
--
-- - `chosen` gets the ids of this page's deletable mails. The following statements delete them.
-- - `after_seq` is the sequence number after which the next page begins.
-- - `deleted` counts all mails deleted so far, and `highest_seq` is their highest sequence number. Without these, the
--   daily check for lost mails would report them as missing.
WITH costs AS (
  -- The most rows that a mail's deletion writes. The 3 are its own row, its link and its recipient's count.
  SELECT
    seq,
    3 + :keys_per_mail + (SELECT count(*) FROM events WHERE outbox_id = o.id)
      + 2 * (SELECT count(*) FROM outbox_recipients WHERE outbox_id = o.id) AS written
  FROM outbox o
  WHERE seq > (SELECT after_seq FROM outbox_deletion WHERE id = 1)
  ORDER BY seq
  LIMIT iif(:written_max IS NULL, 0, :rows_max)
),
-- The page has :rows_max mails, or ends with the one that reaches :written_max.
size AS MATERIALIZED (
  SELECT iif(max(total) > :written_max, 1 + sum(total <= :written_max), :rows_max) AS mails
  FROM (SELECT sum(written) OVER (ORDER BY seq) AS total FROM costs)
),
page AS MATERIALIZED (
  SELECT
    o.seq, o.id, o.created_at,
    -- `is_deletable` is whether the mail can be deleted. Each WHEN is a reason to keep it.
    CASE
      -- An earlier clean-up has yet to remove its content, or it ended or was scheduled after the cutoff.
      WHEN o.pruned_at IS NULL OR max(o.settled_at, coalesce(o.not_before, 0)) > :ended_until THEN 0
      -- Until its deadline, the row keeps an app's repeated or outdated request from being sent.
      WHEN o.not_after > :now THEN 0
      -- It was sent again as a new mail, or is such a copy. The states reported for the two depend on each other.
      WHEN o.copy_of IS NOT NULL OR EXISTS (SELECT 1 FROM outbox WHERE copy_of = o.id) THEN 0
      -- Its provider request is still stored, so another mail of that batch is unfinished. This row is evidence of what
      -- happened to the request.
      WHEN EXISTS (SELECT 1 FROM provider_requests WHERE id = o.request_id) THEN 0
      -- A stored invitation, pledge or application refers to it. Without an index, IN reads each table only once.
      WHEN o.id IN (SELECT outbox_id FROM invitations)
        OR o.id IN (SELECT outbox_id FROM pledges)
        OR o.id IN (SELECT outbox_id FROM applications)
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
  LIMIT (SELECT mails FROM size)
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
  after_seq = (
    SELECT iif(count(*) = (SELECT mails FROM size) AND min(created_at) <= :ended_until, max(seq), 0) FROM page
  )
WHERE id = 1
