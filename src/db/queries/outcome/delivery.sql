-- Where the mail is. News of a later time outranks an earlier one, at the same time the one that says more;
-- what is worse stays, whatever comes after it. The ids are asked for twice: without, the planner walks the
-- whole outbox.
UPDATE outbox
SET delivery = news.word, delivery_at = news.at, delivery_rank = news.rank, delivery_detail = news.detail,
  updated_at = :now
FROM (SELECT r.outbox_id AS id, r.at, r.detail, k.value ->> 'word' AS word, k.value ->> 'rank' AS rank,
    k.value ->> 'worse' AS worse,
    row_number() OVER (
      PARTITION BY r.outbox_id ORDER BY k.value ->> 'worse' DESC, r.at DESC, k.value ->> 'rank' DESC) AS place
  FROM receipts r JOIN outbox o ON o.id = r.outbox_id AND o.provider_message_id = r.message_id
    CROSS JOIN json_each(:ranks) k ON k.key = r.news
  WHERE r.outbox_id IS NOT NULL AND r.processed_at IS NULL) AS news
WHERE outbox.id = news.id AND news.place = 1 AND outbox.status = 'sent'
  AND outbox.id IN (SELECT r.outbox_id FROM receipts r WHERE r.outbox_id IS NOT NULL AND r.processed_at IS NULL)
  AND (outbox.delivery IS NULL
      OR (news.worse, news.at, news.rank) > (coalesce((
        SELECT max(k.value ->> 'worse') FROM json_each(:ranks) k WHERE k.value ->> 'word' = outbox.delivery), 0),
          outbox.delivery_at, outbox.delivery_rank))
