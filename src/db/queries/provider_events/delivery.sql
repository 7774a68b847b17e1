-- Recomputes the delivery state of sent mails from all the events that their provider has reported, so that the order
-- of arrival does not matter. The worst failure wins, and without a failure the latest event does. But a bounce that is
-- not permanent is ignored if other events show that the mail arrived. For example:
--
-- - 'delivered' and 'complained' give 'complained'.
-- - 'delayed' and a later 'delivered' give 'delivered'.
-- - A transient bounce and 'opened' give 'delivered'.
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
--
-- src/mail/recipient_results.rs applies the same rules to a single recipient.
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
  -- Step 2: their events. A delivery to Bob must not disprove a bounce for Ann, so `person` says which of several
  -- recipients an event is about. It is NULL if that is uncertain, or if the mail has only one.
  SELECT
    r.outbox_id,
    (
      SELECT addressee.recipient_hash
      FROM outbox_recipients addressee
      -- {recipient_is_certain} is false if the event `r` may just repeat the mail's `to`, whoever was affected.
      WHERE addressee.outbox_id = r.outbox_id AND addressee.recipient_hash = r.recipient_hash AND {recipient_is_certain}
    ),
    r.news, r.at, r.detail, r.fault, r.is_refusal, coalesce(r.message_id <> o.provider_message_id, 0)
  FROM receipts r
  -- A mail that went out twice has events for both copies. {counts_for_delivery} keeps those of the copy whose message
  -- id is stored. If the second copy was deliberate, the delivery of either one counts.
  JOIN outbox o ON o.id = r.outbox_id AND {counts_for_delivery}
  WHERE r.outbox_id IN (SELECT id FROM touched)
  UNION ALL
  -- Old events are deleted, so a late 'opened' could overwrite a 'complained' whose event is gone. To prevent that, the
  -- mail's current state stands in for its missing event. If it is a bounce, it has already been judged real, so it
  -- gets `is_refusal`.
  SELECT
    id, NULL AS person, delivery AS news, delivery_at, delivery_detail, fault, 1 AS is_refusal,
    first_copy_provider IS NOT NULL
  FROM outbox
  WHERE id IN (SELECT id FROM touched)
    AND NOT EXISTS (
      SELECT 1
      FROM receipts stored
      -- This is the event that set the current state: it has the same time, and its type leads to that state.
      WHERE stored.outbox_id = outbox.id AND stored.at = delivery_at AND :ranks -> stored.news ->> 'state' = delivery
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
    news IN ('opened', 'clicked') AS is_read
  FROM report
  WHERE :ranks -> news IS NOT NULL
),
judged AS (
  -- Step 3: mark the bounces that other events disprove. The proof must be an event about the same person, or one
  -- without a person. `max(condition) OVER` is true if any event in that window meets the condition.
  SELECT
    *,
    CASE
      -- A transient bounce that is not a refusal may be an out-of-office reply, so a delivery disproves it.
      WHEN detail = 'transient' AND NOT ranked.is_refusal
        THEN max(is_delivery) OVER same_recipient OR max(is_delivery AND person IS NULL) OVER same_mail
      -- An open or a click disproves any bounce but a permanent one.
      WHEN detail <> 'permanent'
        THEN max(is_read) OVER same_recipient OR max(is_read AND person IS NULL) OVER same_mail
      ELSE 0
    END AS is_disproved
  FROM ranked
  WINDOW same_recipient AS (PARTITION BY id, person), same_mail AS (PARTITION BY id)
),
worst AS (
  -- Step 4: order each mail's events, the worst first. Among equally bad ones, prefer a permanent bounce, then the
  -- latest, then the highest rank.
  SELECT
    *,
    row_number() OVER (
      PARTITION BY id ORDER BY failure_rank DESC, detail IS 'permanent' DESC,
        -- One copy's progress does not undo the other's delivery, and a mere acceptance undoes no result.
        (is_delivery AND is_other_copy) DESC, news IN ('scheduled', 'sent'),
        at DESC, rank DESC, detail DESC,
        -- One event may have a reply for each recipient. A fault of the set-up must not hide behind a dead address.
        fault GLOB 'set_up*' DESC
    ) AS place
  FROM judged
  WHERE NOT is_disproved
)
UPDATE outbox
SET
  delivery = worst.state, delivery_at = worst.at, delivery_rank = worst.rank, delivery_detail = worst.detail,
  fault = worst.fault, updated_at = :now
FROM worst
WHERE outbox.id = worst.id
  AND worst.place = 1
  AND outbox.status = 'sent'
  -- This condition is redundant, but without it the planner scans the whole outbox.
  AND outbox.id IN (SELECT id FROM touched)
  -- Write only if something has changed.
  AND (
    (outbox.delivery, outbox.delivery_at, outbox.delivery_detail) IS NOT (worst.state, worst.at, worst.detail)
    OR (worst.fault GLOB 'set_up*' AND outbox.fault NOT GLOB 'set_up*')
  )
