-- Where the mail is, by all that was said of it, so that the order of arrival does not matter. What its row says
-- counts as well: old receipts are removed. Bad news outranks good news; otherwise the later counts, and at the same
-- time the one that says more.
-- An absence note comes back as a bounce. So a transient bounce does not count for a mail that was delivered, nor an
-- undetermined one for a mail that was opened.
-- The ids are asked for again at the end: without that, the planner walks the whole outbox.
WITH said (id, news, at, detail) AS (
  SELECT r.outbox_id, r.news, r.at, r.detail
  FROM receipts r JOIN outbox o ON o.id = r.outbox_id AND o.provider_message_id = r.message_id
  WHERE r.outbox_id IN (SELECT outbox_id FROM receipts WHERE outbox_id IS NOT NULL AND processed_at IS NULL)
  UNION ALL SELECT id, delivery, delivery_at, delivery_detail FROM outbox
  WHERE id IN (SELECT outbox_id FROM receipts WHERE outbox_id IS NOT NULL AND processed_at IS NULL)
    AND delivery IS NOT NULL),
weighed AS (
  SELECT said.id, said.at, said.detail, k.value ->> 'word' AS word, k.value ->> 'rank' AS rank,
    k.value ->> 'worse' AS worse,
    CASE said.detail WHEN 'transient' THEN max(k.value ->> 'word' = 'delivered') OVER mail
      WHEN 'undetermined' THEN max(said.news IN ('opened', 'clicked')) OVER mail ELSE 0 END AS is_void
  FROM said CROSS JOIN json_each(:ranks) k ON k.key = said.news
  WINDOW mail AS (PARTITION BY said.id))
UPDATE outbox
SET delivery = news.word, delivery_at = news.at, delivery_rank = news.rank, delivery_detail = news.detail,
  updated_at = :now
FROM (SELECT *, row_number() OVER (
      PARTITION BY id ORDER BY worse DESC, detail IS 'permanent' DESC, at DESC, rank DESC, detail DESC) AS place
  FROM weighed WHERE NOT is_void) AS news
WHERE outbox.id = news.id AND news.place = 1 AND outbox.status = 'sent'
  AND outbox.id IN (SELECT r.outbox_id FROM receipts r WHERE r.outbox_id IS NOT NULL AND r.processed_at IS NULL)
  AND (outbox.delivery, outbox.delivery_at, outbox.delivery_detail) IS NOT (news.word, news.at, news.detail)
