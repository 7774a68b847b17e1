-- Computes a mail's delivery from all its events, so that their order of arrival does not matter. The delivery in its
-- row counts too, once its receipt is pruned. A bad event outranks a good one. Otherwise the later one counts, and at
-- the same time the one of higher rank. An out-of-office reply arrives as a transient bounce that is no refusal, which
-- does not count if the mail was delivered to that recipient. No bounce but a permanent one counts if they opened it.
-- An event that is about nobody in particular counts for everybody. `Reach` weighs the events of one recipient in the
-- same way. The last condition on the ids is redundant, but without it the planner scans the whole outbox.
WITH touched (id) AS MATERIALIZED (
  SELECT outbox_id FROM receipts WHERE outbox_id IS NOT NULL AND processed_at IS NULL
  UNION ALL SELECT outbox_id FROM receipts WHERE event_id IN (SELECT value FROM json_each(:event_ids))
  UNION ALL SELECT :id),
said (id, person, news, at, detail, is_refusal) AS (
  SELECT r.outbox_id, (SELECT one.recipient_hash FROM outbox_recipients one
      WHERE one.outbox_id = r.outbox_id AND one.recipient_hash = r.recipient_hash AND {event_is_about_one}),
    r.news, r.at, r.detail, r.is_refusal
  FROM receipts r JOIN outbox o ON o.id = r.outbox_id AND {tells_delivery}
  WHERE r.outbox_id IN (SELECT id FROM touched)
  UNION ALL SELECT id, NULL, delivery, delivery_at, delivery_detail, 1 FROM outbox
  WHERE id IN (SELECT id FROM touched) AND NOT EXISTS (SELECT 1 FROM receipts kept
      WHERE kept.outbox_id = outbox.id AND kept.at = delivery_at
        AND :ranks -> kept.news ->> 'word' = delivery)
    AND delivery IS NOT NULL),
weighed AS (
  SELECT said.id, said.at, said.detail, k.value ->> 'word' AS word, k.value ->> 'rank' AS rank,
    k.value ->> 'worse' AS worse,
    CASE WHEN said.detail = 'transient' AND NOT said.is_refusal THEN max(k.value ->> 'word' = 'delivered') OVER own
        OR max(k.value ->> 'word' = 'delivered' AND said.person IS NULL) OVER mail
      WHEN said.detail <> 'permanent' THEN max(said.news IN ('opened', 'clicked')) OVER own
        OR max(said.news IN ('opened', 'clicked') AND said.person IS NULL) OVER mail ELSE 0 END AS is_void
  FROM said CROSS JOIN json_each(:ranks) k ON k.key = said.news
  WINDOW own AS (PARTITION BY said.id, said.person), mail AS (PARTITION BY said.id))
UPDATE outbox
SET delivery = news.word, delivery_at = news.at, delivery_rank = news.rank, delivery_detail = news.detail,
  updated_at = :now
FROM (SELECT *, row_number() OVER (
      PARTITION BY id ORDER BY worse DESC, detail IS 'permanent' DESC, at DESC, rank DESC, detail DESC) AS place
  FROM weighed WHERE NOT is_void) AS news
WHERE outbox.id = news.id AND news.place = 1 AND outbox.status = 'sent'
  AND outbox.id IN (SELECT id FROM touched)
  AND (outbox.delivery, outbox.delivery_at, outbox.delivery_detail) IS NOT (news.word, news.at, news.detail)
