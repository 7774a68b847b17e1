-- Runs when provider events arrive, and blocks (suppresses) the recipients of spam complaints and permanent bounces.
-- The block has no end, and covers every family (kind of mail).
--
-- - If Ann's address bounces, she gets no more mail at all.
-- - If Bob complains about the newsletter, mail that he asks for, such as a password reset, is exempt. `spares_from` is
--   when the exemption begins (0 for at once, NULL for never). `complained_about` lists the families that stay blocked
--   even so: here, the newsletter.
--
-- The subquery `report` picks the events from `receipts`, where `news` is their type. The SELECT makes one block of
-- each recipient's events, and ON CONFLICT merges that into an existing block.
INSERT INTO suppressions (
  recipient_hash, family, reason, until, created_at, fact_at, news_at, outbox_id, spares_from, complained_about
)
SELECT
  report.recipient_hash, '*',
  -- Over a recipient's events, max() means "any is a complaint", and min() "all are".
  iif(max(report.complained), 'complained', 'bounced'),
  NULL, :now,
  -- `fact_at` (when the cause occurred) and `news_at` (the latest event applied) both get the newest event's time.
  max(report.at), max(report.at),
  min(report.outbox_id),
  -- The exemption applies only if there is no bounce.
  iif(min(report.complained), 0, NULL),
  iif(min(report.complained), group_concat(DISTINCT report.family), NULL)
FROM (
  -- Unprocessed events with a mail. An event that names nobody (`of_the_row`) is about the mail's only recipient,
  -- unless recipients were excluded from the mail (`left_out`).
  SELECT
    coalesce(r.recipient_hash, iif(r.of_the_row AND o.left_out IS NULL, o.recipient_hash, NULL)) AS recipient_hash,
    r.news = 'complained' AS complained, r.at, r.outbox_id, o.family
  FROM receipts r
  JOIN outbox o ON o.id = r.outbox_id
  WHERE r.outbox_id IS NOT NULL
    AND r.processed_at IS NULL
    -- {recipient_is_certain} is true if it is certain which of the mail's recipients the event `r` concerns.
    AND {recipient_is_certain}
    AND (r.news = 'complained' OR (r.news = 'bounced' AND r.detail = 'permanent'))
  UNION ALL
  -- Events that have just arrived and match no stored mail. They count only if they pass two tests, which are written
  -- as iif(first, second, 0).
  SELECT recipient_hash, news = 'complained', at, tagged_id, ''
  FROM receipts
  WHERE outbox_id IS NULL
    AND received_at = :now
    AND iif(
      -- First, the event is credible. A complaint must carry a Sealpost mail id (`tagged_id`) or reliably name its
      -- recipient (`is_exact`). A bounce needs both: it might be about somebody in `cc`, and blocks even sign-in codes.
      iif(
        news = 'complained',
        tagged_id IS NOT NULL OR is_exact,
        tagged_id IS NOT NULL AND is_exact AND detail = 'permanent'
      ),
      -- Second, its mail may once have been here: old mails have been deleted, or an outdated backup was restored.
      (
        (SELECT deleted FROM outbox_deletion WHERE id = 1)
        OR EXISTS (
          SELECT 1
          FROM operator_log
          -- The range matches backup ids ('bkp_...'). A restore logs 'paused' if its backup may be outdated.
          WHERE subject > 'bkp_' AND subject < 'bkq' AND action = 'restored' AND result = 'paused'
        )
      ),
      0
    )
) AS report
WHERE report.recipient_hash IS NOT NULL
GROUP BY report.recipient_hash
-- The recipient already has a block. The recurring test `excluded.news_at > coalesce(news_at, 0)` means "this event is
-- newer than all those applied to it".
ON CONFLICT (recipient_hash, family) DO UPDATE
SET
  -- A complaint outranks other reasons while the suppression is not lifted. Otherwise the newer event decides.
  reason = CASE
    WHEN lifted_at IS NULL AND reason = 'complained' THEN reason
    WHEN excluded.news_at > coalesce(news_at, 0) OR (lifted_at IS NULL AND excluded.reason = 'complained')
      THEN excluded.reason
    ELSE reason
  END,
  -- These five columns change only for a newer event, which renews a block that was lifted or given an end. So a
  -- repeated or older event cannot undo an operator's change.
  created_at = iif(
    excluded.news_at > coalesce(news_at, 0) AND (lifted_at IS NOT NULL OR until IS NOT NULL), :now, created_at
  ),
  outbox_id = iif(excluded.news_at > coalesce(news_at, 0), excluded.outbox_id, outbox_id),
  until = iif(excluded.news_at > coalesce(news_at, 0), NULL, until),
  lifted_at = iif(excluded.news_at > coalesce(news_at, 0), NULL, lifted_at),
  fact_at = iif(excluded.news_at > coalesce(news_at, 0), excluded.fact_at, fact_at),
  -- A complaint must not weaken a suppression in force. If that has no exemption, the new exemption begins only when
  -- the old suppression would have ended (`until`), which may be never.
  spares_from = iif(
    -- {suppression_in_force} is true if the suppression has neither expired nor been lifted.
    {suppression_in_force} AND excluded.spares_from IS NOT NULL, coalesce(spares_from, until), excluded.spares_from
  ),
  -- Append to the list. A bounce has NULL here, which clears it.
  complained_about = iif(
    {suppression_in_force}, coalesce(complained_about || ',', ''), ''
  ) || excluded.complained_about,
  news_at = max(coalesce(news_at, 0), excluded.news_at)
