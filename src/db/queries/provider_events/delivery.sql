-- Works out each recipient's result from all the events that the provider has reported, so that the order of arrival
-- does not matter, and gives the mail the worst of them. For one person, the worst failure wins, and without a failure
-- the latest event does. But a failure does not count if other events show that the mail has arrived. For example:
--
-- - 'delivered' and 'complained' give 'complained'.
-- - 'delivered' and a later 'bounced' give 'bounced', since some servers accept a mail and then return it.
-- - 'bounced' and a later 'delivered' give 'delivered'.
--
-- `receipts` holds the events. `news` is an event's type. `detail` is the kind of bounce, such as 'permanent' or
-- 'transient', and NULL for other events. A provider may report an out-of-office reply as a transient bounce, so
-- `is_refusal` marks the bounces that are certainly real.
--
-- :ranks is a JSON object that has three values for each event type:
--
-- - `state` is the delivery state that it leads to. For 'opened', that is 'delivered'.
-- - `failure_rank` is higher for a worse failure, and 0 if the type is no failure.
-- - `rank` orders all types, from 'scheduled' up to 'complained'.
WITH touched (id) AS MATERIALIZED (
  -- Step 1: the mails to recompute: those with unprocessed events, those of the events :event_ids, and the mail :id.
  SELECT outbox_id
  FROM receipts
  WHERE outbox_id IS NOT NULL AND processed_at IS NULL
  UNION ALL
  SELECT outbox_id
  FROM receipts
  WHERE event_id IN (SELECT value FROM json_each(:event_ids))
  UNION ALL
  SELECT :id
),
report (id, person, news, at, detail, fault, is_refusal, is_other_copy) AS (
  -- Step 2: their events. `person` is the recipient's hash, '' if the mail has only one, or NULL if it is unclear.
  SELECT
    r.outbox_id,
    coalesce(addressee.recipient_hash, iif(EXISTS (SELECT 1 FROM outbox_recipients WHERE outbox_id = o.id), NULL, '')),
    r.news, r.at, r.detail, r.fault, r.is_refusal, coalesce(r.message_id <> o.provider_message_id, 0)
  FROM receipts r
  -- A mail that went out twice has events for both copies. {counts_for_delivery} keeps those of the copy whose message
  -- id is stored. If the second copy was deliberate, the delivery of either one counts.
  JOIN outbox o ON o.id = r.outbox_id AND +o.status = 'sent' AND {counts_for_delivery}
  LEFT JOIN outbox_recipients addressee ON addressee.outbox_id = o.id AND iif(
    r.recipient_hash IS NOT NULL AND {recipient_is_certain},
    +addressee.recipient_hash = r.recipient_hash,
    -- A failure of the provider concerns everybody to whom the mail went, and so does anything if that is one person.
    addressee.cause IS NULL AND (r.news = 'failed' OR r.recipient_hash IS NULL AND NOT EXISTS (
      SELECT 1 FROM outbox_recipients other
      WHERE other.outbox_id = o.id AND other.cause IS NULL AND other.recipient_hash <> addressee.recipient_hash
    ))
  )
  WHERE r.outbox_id IN (SELECT id FROM touched)
  UNION ALL
  -- Old events are deleted, so a late 'opened' could overwrite a 'complained' whose event is gone. To prevent that, a
  -- stored result stands in for its missing event. If it is a bounce, it has already been judged real.
  SELECT id, person, delivery, delivery_at, delivery_detail, fault, 1 AS is_refusal, is_other_copy
  FROM (
    SELECT id, delivery, delivery_at, delivery_detail, fault, first_copy_provider IS NOT NULL AS is_other_copy,
      iif(EXISTS (SELECT 1 FROM outbox_recipients WHERE outbox_id = id), NULL, '') AS person
    FROM outbox o
    WHERE id IN (SELECT id FROM touched) AND NOT EXISTS (
      SELECT 1 FROM outbox_recipients WHERE outbox_id = id AND delivery = o.delivery AND delivery_at = o.delivery_at
    )
    UNION ALL
    SELECT outbox_id, delivery, delivery_at, delivery_detail, fault, 0, recipient_hash
    FROM outbox_recipients
    WHERE outbox_id IN (SELECT id FROM touched)
  ) result
  WHERE NOT EXISTS (
      SELECT 1
      FROM receipts stored
      -- This is the event that set the result: it has the same time, and its type leads to that state.
      WHERE stored.outbox_id = result.id AND stored.at = delivery_at AND :ranks -> stored.news ->> 'state' = delivery
    )
    AND delivery IS NOT NULL
),
ranked AS (
  SELECT
    report.*,
    :ranks -> news ->> 'state' AS state,
    :ranks -> news ->> 'rank' AS rank,
    :ranks -> news ->> 'failure_rank' AS failure_rank,
    :ranks -> news ->> 'state' = 'delivered' AS is_delivery,
    news IN ('failed', 'suppressed', 'bounced') AS is_miss
  FROM report
  WHERE :ranks -> news IS NOT NULL
),
judged AS (
  -- Step 3: mark the failures that the same person's other events disprove.
  SELECT
    *,
    CASE
      -- Where it is unclear who is meant, that delivery may be somebody else's.
      WHEN is_miss AND person IS NOT NULL AND at < max(iif(news IN ('delivered', 'clicked'), at, 0)) OVER own THEN true
      -- A transient bounce that is not a refusal may be an out-of-office reply, so any delivery disproves it.
      WHEN detail = 'transient' AND NOT ranked.is_refusal THEN max(is_delivery) OVER own
      -- Any open or click disproves a bounce that is not permanent.
      WHEN detail <> 'permanent' THEN person IS NOT NULL AND max(news IN ('opened', 'clicked')) OVER own
      ELSE 0
    END AS is_disproved
  FROM ranked
  WINDOW own AS (PARTITION BY id, person)
),
worst AS (
  -- Step 4: order each person's events, the worst first. Among equally bad ones, prefer a permanent bounce, then the
  -- latest, then the highest rank.
  SELECT
    *,
    row_number() OVER (
      PARTITION BY id, person ORDER BY failure_rank DESC, detail IS 'permanent' DESC,
        -- One copy's progress does not undo the other's delivery, and a mere acceptance undoes no result.
        (is_delivery AND is_other_copy) DESC, news IN ('scheduled', 'sent'),
        at DESC, rank DESC, detail DESC, fault GLOB 'set_up*' DESC
    ) AS place
  FROM judged
  WHERE NOT is_disproved
)
-- Step 5: store each person's result, and the worst as the mail's. Somebody who lacks the mail comes before somebody
-- who has complained of it, and a fault of the set-up must not hide behind a dead address.
INSERT INTO outbox_new_results (id, person, is_worst, delivery, at, rank, detail, fault, now)
SELECT
  id, person,
  1 = row_number() OVER (
    PARTITION BY id ORDER BY is_miss DESC, failure_rank DESC, fault GLOB 'set_up*' IS true DESC,
      detail IS 'permanent' DESC, news = 'delayed' AND person IS NOT NULL DESC, news IN ('scheduled', 'sent'),
      at DESC, rank DESC, detail DESC
  ),
  state, at, rank, detail, fault, :now
FROM worst
WHERE place = 1
