-- Query: the new spam complaints and permanent bounces for which a recipient is to be blocked. `receipts` holds the
-- events that providers report, where `news` is the type and `detail` the kind of bounce.

-- Part 1: unprocessed events about a stored mail.
SELECT
  CASE
    WHEN r.recipient_hash IS NOT NULL THEN r.recipient_hash
    -- An event that names nobody (`of_the_row`) is about the mail's only recipient. If recipients were excluded from
    -- the mail (`left_out`), the person stays unknown.
    WHEN r.of_the_row AND o.left_out IS NULL THEN o.recipient_hash
  END AS recipient_hash,
  r.news = 'complained' AS is_complaint, r.at, r.outbox_id, o.family
FROM receipts r
JOIN outbox o ON o.id = r.outbox_id
WHERE r.outbox_id IS NOT NULL
  AND r.processed_at IS NULL
  -- {recipient_is_certain} is true if it is certain which of the mail's recipients the event `r` concerns.
  AND {recipient_is_certain}
  AND (r.news = 'complained' OR (r.news = 'bounced' AND r.detail = 'permanent'))

UNION ALL
-- Part 2: events that have just arrived and match no stored mail. Ann may complain about a mail that has been deleted
-- since, and must still be blocked. But if this database has never lost a mail, the event is not about one of its own.
--
-- So an event counts if it is reliable, and mails are missing here. There are two signs of reliability: the event
-- carries a Sealpost mail id (`tagged_id`), and the provider says exactly which recipient it concerns (`is_exact`).
--
-- - A complaint needs either sign.
-- - A bounce needs both, and must be permanent. It might be about somebody in `cc`, and blocks even sign-in codes.
--
-- The mail's family (kind of mail) is unknown, and is left empty.
SELECT recipient_hash, news = 'complained', at, tagged_id AS outbox_id, '' AS family
FROM receipts
WHERE outbox_id IS NULL
  AND received_at = :now
  AND CASE
    -- Unreliable: it has neither sign.
    WHEN tagged_id IS NULL AND NOT is_exact THEN false
    -- Unreliable: it is neither a complaint nor a permanent bounce with both signs.
    WHEN news <> 'complained' AND (tagged_id IS NULL OR NOT is_exact OR detail IS NOT 'permanent') THEN false
    -- The event is reliable. It counts if mails have ever been deleted for their age.
    WHEN (SELECT deleted FROM outbox_deletion WHERE id = 1) THEN true
    -- It also counts if an outdated backup has ever been restored. Such a restore pauses sending, and is logged so.
    ELSE EXISTS (
      SELECT 1
      FROM operator_log
      -- The range finds the subjects that start with 'bkp_', which are backup ids, through an index.
      WHERE subject > 'bkp_' AND subject < 'bkq' AND action = 'restored' AND result = 'paused'
    )
  END
