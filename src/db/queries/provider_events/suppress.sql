-- A permanent bounce or a complaint suppresses its recipient permanently. An event that is newer than those the
-- suppression knows (`news_at`) renews one that was lifted or given an end. A repeated or older event does not.
-- Complaints alone spare requested families (`spares_from`), from the end of an operator's suppression on.
-- Once mails are gone, a new complaint without a mail counts too if it has our tag, or its provider always names the
-- recipient. A bounce needs both: it might be that of somebody in `cc`, and would stop even sign-in codes.
INSERT INTO suppressions (recipient_hash, family, reason, until, created_at, fact_at, news_at, outbox_id,
  spares_from, complained_about)
SELECT news.recipient_hash, '*', iif(max(news.complained), 'complained', 'bounced'), NULL, :now,
  max(news.at), max(news.at), min(news.outbox_id),
  iif(min(news.complained), 0, NULL), iif(min(news.complained), group_concat(DISTINCT news.family), NULL)
FROM (SELECT coalesce(r.recipient_hash, iif(r.of_the_row AND o.left_out IS NULL, o.recipient_hash, NULL))
      AS recipient_hash,
    r.news = 'complained' AS complained, r.at, r.outbox_id, o.family
  FROM receipts r JOIN outbox o ON o.id = r.outbox_id
  WHERE r.outbox_id IS NOT NULL AND r.processed_at IS NULL AND {event_is_about_one}
    AND (r.news = 'complained' OR (r.news = 'bounced' AND r.detail = 'permanent'))
  UNION ALL SELECT recipient_hash, news = 'complained', at, tagged_id, '' FROM receipts
  WHERE outbox_id IS NULL AND received_at = :now
    AND iif(iif(news = 'complained', tagged_id NOT NULL OR is_exact,
      tagged_id NOT NULL AND is_exact AND detail = 'permanent'), {lacks_mails}, 0)) AS news
WHERE news.recipient_hash IS NOT NULL
GROUP BY news.recipient_hash
ON CONFLICT (recipient_hash, family) DO UPDATE SET
  reason = CASE WHEN lifted_at IS NULL AND reason = 'complained' THEN reason
    WHEN excluded.news_at > coalesce(news_at, 0)
      OR (lifted_at IS NULL AND excluded.reason = 'complained') THEN excluded.reason
    ELSE reason END,
  created_at = iif(excluded.news_at > coalesce(news_at, 0)
    AND (lifted_at IS NOT NULL OR until IS NOT NULL), :now, created_at),
  outbox_id = iif(excluded.news_at > coalesce(news_at, 0), excluded.outbox_id, outbox_id),
  until = iif(excluded.news_at > coalesce(news_at, 0), NULL, until),
  lifted_at = iif(excluded.news_at > coalesce(news_at, 0), NULL, lifted_at),
  fact_at = iif(excluded.news_at > coalesce(news_at, 0), excluded.fact_at, fact_at),
  spares_from = iif({suppression_in_force} AND excluded.spares_from IS NOT NULL,
    coalesce(spares_from, until), excluded.spares_from),
  complained_about = iif({suppression_in_force}, coalesce(complained_about || ',', ''), '')
    || excluded.complained_about,
  news_at = max(coalesce(news_at, 0), excluded.news_at)
