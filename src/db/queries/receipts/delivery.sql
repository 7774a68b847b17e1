-- Computes a mail's delivery from all its events, so that their order of arrival does not matter. The delivery in its
-- row counts too, because old receipts are pruned. A bad event outranks a good one. Otherwise the later one counts, and
-- at the same time the one of higher rank. An out-of-office reply arrives as a bounce, so a transient bounce does not
-- count for a delivered mail, nor an undetermined one for an opened mail. The last condition on the ids is redundant,
-- but without it the planner scans the whole outbox.
WITH touched (id) AS MATERIALIZED (
  SELECT outbox_id FROM receipts WHERE outbox_id IS NOT NULL AND processed_at IS NULL
  UNION ALL SELECT outbox_id FROM receipts WHERE event_id = :event_id),
said (id, news, at, detail) AS (
  SELECT r.outbox_id, r.news, r.at, r.detail
  FROM receipts r JOIN outbox o ON o.id = r.outbox_id AND o.provider_message_id = r.message_id
  WHERE r.outbox_id IN (SELECT id FROM touched)
  UNION ALL SELECT id, delivery, delivery_at, delivery_detail FROM outbox
  WHERE id IN (SELECT id FROM touched) AND delivery IS NOT NULL),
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
  AND outbox.id IN (SELECT id FROM touched)
  AND (outbox.delivery, outbox.delivery_at, outbox.delivery_detail) IS NOT (news.word, news.at, news.detail)
