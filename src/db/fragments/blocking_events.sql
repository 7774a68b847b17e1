-- Query: the new spam complaints and permanent bounces for which a recipient is to be blocked. `receipts` holds the
-- events that providers report, where `news` is the type and `detail` the kind of bounce.

-- Unprocessed events about a stored mail.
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
-- Events that have just arrived and match no stored mail. They count if their mail may once have been here.
SELECT recipient_hash, news = 'complained', at, tagged_id AS outbox_id, '' AS family
FROM receipts
WHERE outbox_id IS NULL
  AND received_at = :now
  AND CASE
    -- First, reject unreliable events.
    -- An event must carry a Sealpost mail id (`tagged_id`) or reliably name its recipient (`is_exact`).
    WHEN tagged_id IS NULL AND NOT is_exact THEN false
    -- A bounce needs both: it might be about somebody in `cc`, and blocks even sign-in codes.
    WHEN news <> 'complained' AND (tagged_id IS NULL OR NOT is_exact OR detail IS NOT 'permanent') THEN false
    -- Second, this database must be missing some mails. They may have been deleted for their age.
    WHEN (SELECT deleted FROM outbox_deletion WHERE id = 1) THEN true
    -- Or they may have been lost by restoring an outdated backup, which is logged with the result 'paused'.
    ELSE EXISTS (
      SELECT 1
      FROM operator_log
      -- The range finds the subjects that start with 'bkp_', which are backup ids, through an index.
      WHERE subject > 'bkp_' AND subject < 'bkq' AND action = 'restored' AND result = 'paused'
    )
  END
