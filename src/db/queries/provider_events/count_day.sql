-- Computes the daily consistency check (reconciliation) for the day from :day to :end: no recorded mail may be missing,
-- and sent mails should have provider events. No other regular statement reads every mail, and this one does so through
-- the narrowest index.
--
-- `recorded` counts the mails ever recorded, and `counted` those that exist or were deleted on purpose. `heard` counts
-- the day's sent mails that have an event or expect none, `strays` its events without a mail, and `owed` the due mails
-- that were still unsent or unknown. :without_reports lists the providers that send no events.
--
-- - `receipts` holds the provider events: reports about a mail, such as a delivery or a bounce.
-- - `relay_at` is the time of a mail's next periodic check. It is set only while the mail is waiting or being sent.
-- - `pruned_at` is set once a mail's content and history have been deleted.
SELECT
  :day AS day, :now AS at,
  coalesce((SELECT seq FROM sqlite_sequence WHERE name = 'outbox'), 0) AS recorded,
  (SELECT count(*) FROM outbox) + coalesce((SELECT deleted FROM outbox_deletion WHERE id = 1), 0) AS counted,
  (
    SELECT count(*)
    FROM outbox
    WHERE settled_at >= :day AND settled_at < :end AND pruned_at IS NULL AND status = 'sent'
  ) AS sent,
  (
    SELECT count(*)
    FROM outbox
    WHERE settled_at >= :day
      AND settled_at < :end
      AND pruned_at IS NULL
      AND status = 'sent'
      AND (delivery IS NOT NULL OR provider IN (SELECT value FROM json_each(:without_reports)))
  ) AS heard,
  (SELECT count(*) FROM receipts WHERE outbox_id IS NULL AND received_at >= :day AND received_at < :end) AS strays,
  (
    SELECT count(*)
    FROM (
      SELECT 1
      FROM outbox INDEXED BY outbox_due
      WHERE relay_at IS NOT NULL AND created_at < :end AND coalesce(not_before, 0) < :end
      UNION ALL
      SELECT 1
      FROM outbox INDEXED BY outbox_unknown
      -- `seq > 0` is always true, and makes SQLite search an index instead of scanning.
      WHERE seq > 0 AND status = 'unknown' AND resolved_at IS NULL AND created_at < :end
    )
  ) AS owed
